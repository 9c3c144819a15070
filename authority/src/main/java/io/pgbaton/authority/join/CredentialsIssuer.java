package io.pgbaton.authority.join;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.authority.KnownHosts;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CRLException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives parts on other hosts their credentials. Who somebody is says a join token or the certificate that he
/// has, and never what he asks for. Each question reads the authority's files anew: the command line changes
/// them.
public record CredentialsIssuer(AuthorityFolder folder, InstantSource clock) {

    /// A question that somebody kept is no good later.
    private static final Duration QUESTION_COUNTS = Duration.ofHours(1);
    private static final int MOST_REQUESTS = 3;

    public sealed interface Answer {}

    public record Issued(IssuedCredentials credentials) implements Answer {}

    /// `why` is a line for who asked.
    public record Refused(String why) implements Answer {}

    /// Whom to trust: no secret.
    public IssuedCredentials trusted() {
        return answer(List.of(), new byte[0]);
    }

    /// Uses the token up, and nothing else does.
    public Answer join(JoinRequest request) {
        JoinTokens tokens = new JoinTokens(folder, clock);
        return switch (tokens.find(request.id(), request.secret())) {
            case JoinTokens.Closed(String why, Optional<JoinTokens.Offer> offer) ->
                offer.<Answer>map(known -> refused(why, known, request.id())).orElseGet(() -> new Refused(why));
            case JoinTokens.Open(JoinTokens.Offer offer) -> join(request, offer, tokens);
        };
    }

    /// Somebody has a token, and uses it wrongly: that may be a thief, and is told.
    private Refused refused(String why, JoinTokens.Offer offer, String id) {
        if (new JoinTokens(folder, clock).isTold(id)) {
            new AuthorityJournal(folder, clock)
                    .add(
                            EventKind.ACCESS_DENIED,
                            offer.cluster(),
                            "a join token was refused: " + why,
                            Map.of("action", "join", "node", offer.node().toString()));
        }
        return new Refused(why);
    }

    private Answer join(JoinRequest request, JoinTokens.Offer offer, JoinTokens tokens) {
        boolean other = (request.cluster() != null && !request.cluster().equals(offer.cluster()))
                || (request.node() != null && !request.node().equals(offer.node()));
        if (other) {
            return refused(
                    "the join token is for node " + offer.node() + " of cluster " + offer.cluster()
                            + ", and this is node " + request.node() + " of cluster " + request.cluster(),
                    offer,
                    request.id());
        }
        try {
            Authority authority = Authority.open(folder, clock);
            Identity.Node identity = new Identity.Node(authority.fleet(), offer.cluster(), offer.node());
            ReceivedRequest received = ReceivedRequest.parse(request.request());
            for (String host : received.hosts()) {
                Optional<String> problem = problem(host, offer, identity);
                if (problem.isPresent()) {
                    return refused(problem.get(), offer, request.id());
                }
            }
            if (!tokens.take(request.id())) {
                return new Refused("the join token was used a moment ago: make another one");
            }
            X509Certificate issued =
                    authority.issue(identity, received.key(), received.hosts(), NewCredentials.lifeOf(identity));
            new AuthorityJournal(folder, clock)
                    .add(
                            EventKind.NODE_ENROLLED,
                            offer.cluster(),
                            "node " + offer.node() + " of " + offer.cluster() + " joined the fleet, as "
                                    + String.join(", ", received.hosts()),
                            Map.of("identity", identity.uri(), "hosts", String.join(",", received.hosts())));
            return new Issued(answer(List.of(issued), heartbeatKeys(identity, issued)));
        } catch (CredentialsProblem e) {
            return new Refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Refused("the authority's files cannot be read or written: " + e.getMessage());
        }
    }

    private Optional<String> problem(String host, JoinTokens.Offer offer, Identity identity) throws IOException {
        if (CertificateHosts.LOCAL.contains(host)
                || offer.hosts().stream().anyMatch(pattern -> CertificateHosts.fits(pattern, host))) {
            return Optional.empty();
        }
        if (!offer.hosts().isEmpty()) {
            return Optional.of("the join token is for " + String.join(", ", offer.hosts()) + ", and not for " + host);
        }
        return new KnownHosts(folder.hosts())
                .takenBy(host, identity)
                .map(owner -> host + " stands in the certificate of " + owner
                        + ": when both are there, say so to the token, `pgbaton security join --hosts " + host + "`");
    }

    /// The next certificates of who has one that counts.
    public Answer renew(RenewalRequest request) {
        try {
            X509Certificate own = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(request.certificate()));
            Instant now = clock.instant();
            TrustedAuthorities trusted =
                    new TrustedAuthorities(PemFile.certificates(folder.certificates()), folder.revocations());
            Optional<String> problem = trusted.problem(own, now, new Readmission(folder, clock).grace());
            Optional<Identity> identity = Identity.of(own);
            if (problem.isPresent() || identity.isEmpty()) {
                return new Refused("the certificate counts for nothing here: "
                        + problem.orElse("it is of no part of a fleet")
                        + ". Enrol this part again, or let all that ended"
                        + " back in: `pgbaton security renew --readmit 2h` on the authority's host");
            }
            if (!request.isSignedBy(own)) {
                return new Refused("the question is not signed by the key of "
                        + identity.get().uri());
            }
            if (FreshKeys.isForDecisions(own.getPublicKey())) {
                return new Refused("a decision key renews nothing: the question has to be signed by tls.key");
            }
            Duration apart =
                    Duration.between(Instant.ofEpochMilli(request.at()), now).abs();
            if (apart.compareTo(QUESTION_COUNTS) > 0) {
                return new Refused(
                        "the clocks of both hosts are " + apart.toMinutes() + " minutes apart: set them right");
            }
            if (identity.get() instanceof Identity.Person || request.requests().size() > MOST_REQUESTS) {
                return new Refused(
                        "a person's certificate is not renewed by itself: `pgbaton security issue` makes a new one");
            }
            return Authority.whileNobodyRevokes(folder, () -> renewed(request, own, identity.get()));
        } catch (CertificateException | ClassCastException e) {
            return new Refused("the certificate cannot be read");
        } catch (CredentialsProblem e) {
            return new Refused(String.valueOf(e.getMessage()));
        }
    }

    /// Who was revoked meanwhile gets nothing that the list does not have.
    private Answer renewed(RenewalRequest request, X509Certificate own, Identity identity) {
        if (new TrustedAuthorities(PemFile.certificates(folder.certificates()), folder.revocations()).isRevoked(own)) {
            return new Refused("the certificate counts for nothing here: it is revoked");
        }
        List<X509Certificate> issued = issue(request, own, identity);
        X509Certificate newest = issued.isEmpty() ? own : issued.getFirst();
        return new Issued(answer(issued, heartbeatKeys(identity, newest)));
    }

    /// For TLS it keeps its hosts; keys of another kind sign records, and have none.
    private List<X509Certificate> issue(RenewalRequest request, X509Certificate own, Identity identity) {
        if (request.requests().isEmpty()) {
            return List.of(); // for which the authority's key need not be here
        }
        Authority authority = Authority.open(folder, clock);
        List<X509Certificate> issued = new ArrayList<>();
        for (byte[] der : request.requests()) {
            ReceivedRequest received = ReceivedRequest.parse(der);
            boolean tls = !FreshKeys.isForDecisions(received.key());
            issued.add(authority.issue(
                    identity,
                    received.key(),
                    tls ? CertificateHosts.of(own) : List.of(),
                    NewCredentials.lifeOf(identity)));
        }
        return issued;
    }

    private byte[] heartbeatKeys(Identity identity, X509Certificate own) {
        return NewCredentials.heartbeatKeys(folder, identity, own).written().getBytes(StandardCharsets.US_ASCII);
    }

    private IssuedCredentials answer(List<X509Certificate> certificates, byte[] heartbeatKeys) {
        return new IssuedCredentials(
                certificates.stream().map(CredentialsIssuer::der).toList(),
                PemFile.certificates(folder.certificates()).stream()
                        .map(CredentialsIssuer::der)
                        .toList(),
                folder.revocations().stream().map(CredentialsIssuer::der).toList(),
                heartbeatKeys);
    }

    private static byte[] der(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was read can be written", e);
        }
    }

    private static byte[] der(X509CRL list) {
        try {
            return list.getEncoded();
        } catch (CRLException e) {
            throw new IllegalStateException("a list that was read can be written", e);
        }
    }
}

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

/// Issues credentials to components on other hosts. The identity comes from the join token or the existing
/// certificate, never from the signing request. The CA files are read for every request, because the CLI can change
/// them.
public record CredentialsIssuer(AuthorityFolder folder, InstantSource clock) {

    /// Limits the time in which a captured request can be replayed.
    private static final Duration QUESTION_COUNTS = Duration.ofHours(1);
    private static final int MOST_REQUESTS = 3;

    public sealed interface Answer {}

    public record Issued(IssuedCredentials credentials) implements Answer {}

    /// `reason` is a one-line message for the client.
    public record Refused(String why) implements Answer {}

    /// Returns the CA certificates and revocation lists, which are public.
    public IssuedCredentials trusted() {
        return answer(List.of(), new byte[0]);
    }

    /// Issues a node's first certificate and consumes the join token.
    public Answer join(JoinRequest request) {
        JoinTokens tokens = new JoinTokens(folder, clock);
        return switch (tokens.find(request.id(), request.secret())) {
            case JoinTokens.Closed(String why, Optional<JoinTokens.Offer> offer) ->
                offer.<Answer>map(known -> refused(why, known, request.id())).orElseGet(() -> new Refused(why));
            case JoinTokens.Open(JoinTokens.Offer offer) -> join(request, offer, tokens);
        };
    }

    /// Records the misuse of a valid token secret in the journal, because the token may have been stolen.
    private Refused refused(String why, JoinTokens.Offer offer, String id) {
        if (new JoinTokens(folder, clock).isTold(id)) {
            new AuthorityJournal(folder, clock)
                    .add(
                            EventKind.ACCESS_DENIED,
                            offer.cluster(),
                            "Rejected a join token: " + why,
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
                            + ", but this is node " + request.node() + " of cluster " + request.cluster(),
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
                return new Refused("the join token was just used by another request: create a new one");
            }
            X509Certificate issued =
                    authority.issue(identity, received.key(), received.hosts(), NewCredentials.lifeOf(identity));
            new AuthorityJournal(folder, clock)
                    .add(
                            EventKind.NODE_ENROLLED,
                            offer.cluster(),
                            "Node " + offer.node() + " of cluster " + offer.cluster() + " was enrolled with hosts "
                                    + String.join(", ", received.hosts()),
                            Map.of("identity", identity.uri(), "hosts", String.join(",", received.hosts())));
            return new Issued(answer(List.of(issued), heartbeatKeys(identity, issued)));
        } catch (CredentialsProblem e) {
            return new Refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Refused("failed to read or write the CA files: " + e.getMessage());
        }
    }

    private Optional<String> problem(String host, JoinTokens.Offer offer, Identity identity) throws IOException {
        if (CertificateHosts.LOCAL.contains(host)
                || offer.hosts().stream().anyMatch(pattern -> CertificateHosts.fits(pattern, host))) {
            return Optional.empty();
        }
        if (!offer.hosts().isEmpty()) {
            return Optional.of("the join token is valid for " + String.join(", ", offer.hosts()) + ", but not for " + host);
        }
        return new KnownHosts(folder.hosts())
                .takenBy(host, identity)
                .map(owner -> host + " is already in the certificate of " + owner
                        + ": if both run on that host, create the token with `pgbaton security join --hosts " + host + "`");
    }

    /// Renews the certificates of a component that has a valid certificate.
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
                return new Refused("the certificate was rejected: "
                        + problem.orElse("it has no pgbaton identity")
                        + ". Enroll this component again, or allow expired certificates to be renewed"
                        + " by running `pgbaton security renew --readmit 2h` on the CA host");
            }
            if (!request.isSignedBy(own)) {
                return new Refused("the request is not signed with the key of "
                        + identity.get().uri());
            }
            if (FreshKeys.isForDecisions(own.getPublicKey())) {
                return new Refused("a renewal request must be signed with tls.key, not with a decision key");
            }
            Duration apart =
                    Duration.between(Instant.ofEpochMilli(request.at()), now).abs();
            if (apart.compareTo(QUESTION_COUNTS) > 0) {
                return new Refused(
                        "the clocks of the client and the CA host differ by " + apart.toMinutes() + " minutes: synchronize them");
            }
            if (identity.get() instanceof Identity.Person || request.requests().size() > MOST_REQUESTS) {
                return new Refused(
                        "user certificates are not renewed automatically: run `pgbaton security issue` to create a new one");
            }
            return Authority.whileNobodyRevokes(folder, () -> renewed(request, own, identity.get()));
        } catch (CertificateException | ClassCastException e) {
            return new Refused("the certificate cannot be parsed");
        } catch (CredentialsProblem e) {
            return new Refused(String.valueOf(e.getMessage()));
        }
    }

    /// Checks revocation again under the lock, so that a concurrently revoked component gets no new certificate.
    private Answer renewed(RenewalRequest request, X509Certificate own, Identity identity) {
        if (new TrustedAuthorities(PemFile.certificates(folder.certificates()), folder.revocations()).isRevoked(own)) {
            return new Refused("the certificate was rejected: it is revoked");
        }
        List<X509Certificate> issued = issue(request, own, identity);
        X509Certificate newest = issued.isEmpty() ? own : issued.getFirst();
        return new Issued(answer(issued, heartbeatKeys(identity, newest)));
    }

    /// TLS certificates keep their hosts. Certificates for decision keys have none.
    private List<X509Certificate> issue(RenewalRequest request, X509Certificate own, Identity identity) {
        if (request.requests().isEmpty()) {
            return List.of(); // works while the CA key is offline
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
            throw new IllegalStateException("Failed to encode a parsed certificate", e);
        }
    }

    private static byte[] der(X509CRL list) {
        try {
            return list.getEncoded();
        } catch (CRLException e) {
            throw new IllegalStateException("Failed to encode a parsed revocation list", e);
        }
    }
}

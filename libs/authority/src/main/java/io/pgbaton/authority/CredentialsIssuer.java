package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.KeyPairs;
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
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Issues credentials to components on other hosts. The identity comes from the join token or the existing
/// certificate, never from the signing request. The CA files are read for every request, because the CLI can change
/// them.
public record CredentialsIssuer(CaDirectory directory, InstantSource clock) {

    /// Limits the time in which a captured request can be replayed.
    private static final Duration MAX_REQUEST_AGE = Duration.ofHours(1);
    private static final int MAX_SIGNING_REQUESTS = 3;

    public sealed interface Result {}

    public record Issued(IssuedCredentials credentials) implements Result {}

    /// `reason` is a one-line message for the client.
    public record Refused(String reason) implements Result {}

    /// Returns the CA certificates and revocation lists, which are public.
    public IssuedCredentials trusted() {
        return response(List.of(), new byte[0]);
    }

    /// Issues a node's first certificate and consumes the join token.
    public Result join(JoinRequest request) {
        directory.requireCaHost();
        JoinTokens tokens = new JoinTokens(directory, clock);
        // A caller without a token must not occupy the lock.
        if (tokens.find(request.id(), request.secret()) instanceof JoinTokens.Invalid invalid
                && invalid.offer().isEmpty()) {
            return new Refused(invalid.reason());
        }
        return CertificateAuthority.withRevocationLock(directory, () -> join(request, tokens));
    }

    private static JoinTokens.Use useOf(JoinRequest request) {
        try {
            byte[] key = ParsedSigningRequest.parse(request.request()).key().getEncoded();
            return new JoinTokens.Use(
                    HexFormat.of().formatHex(key),
                    JoinSecrets.hash(HexFormat.of().formatHex(request.request())));
        } catch (CredentialsException _) {
            return new JoinTokens.Use("", "");
        }
    }

    private Result join(JoinRequest request, JoinTokens tokens) {
        return switch (tokens.find(request.id(), request.secret(), useOf(request))) {
            case JoinTokens.Invalid(String reason, Optional<JoinTokens.Offer> offer) ->
                offer.<Result>map(known -> refused(reason, known, request.id())).orElseGet(() -> new Refused(reason));
            case JoinTokens.Valid(JoinTokens.Offer offer) -> join(request, offer, tokens);
        };
    }

    /// Records the misuse of a valid token secret in the journal, because the token may have been stolen.
    private Refused refused(String reason, JoinTokens.Offer offer, String id) {
        if (new JoinTokens(directory, clock).shouldReportRefusal(id)) {
            new CaJournal(directory, clock)
                    .add(
                            EventKind.ACCESS_DENIED,
                            offer.cluster(),
                            "Rejected a join token: " + reason,
                            Map.of("action", "join", "node", offer.node().toString()));
        }
        return new Refused(reason);
    }

    private Result join(JoinRequest request, JoinTokens.Offer offer, JoinTokens tokens) {
        boolean wrongNode = (request.cluster() != null && !request.cluster().equals(offer.cluster()))
                || (request.node() != null && !request.node().equals(offer.node()));
        if (wrongNode) {
            return refused(
                    "the join token is for node " + offer.node() + " of cluster " + offer.cluster()
                            + ", but this is node " + request.node() + " of cluster " + request.cluster(),
                    offer,
                    request.id());
        }
        try {
            CertificateAuthority authority = CertificateAuthority.open(directory, clock);
            Identity.Node identity = new Identity.Node(authority.fleet(), offer.cluster(), offer.node());
            ParsedSigningRequest received = ParsedSigningRequest.parse(request.request());
            for (String host : received.hosts()) {
                Optional<String> problem = problem(host, offer, identity);
                if (problem.isPresent()) {
                    return refused(problem.get(), offer, request.id());
                }
            }
            if (tokens.find(request.id(), request.secret()) instanceof JoinTokens.Invalid
                    && new IssuedCertificates(directory).isRevoked(received.key())) {
                return refused("the certificate of this join token was revoked", offer, request.id());
            }
            tokens.consume(request.id(), useOf(request));
            X509Certificate issued =
                    authority.issue(identity, received.key(), received.hosts(), CredentialsWriter.validityOf(identity));
            new CaJournal(directory, clock)
                    .add(
                            EventKind.NODE_ENROLLED,
                            offer.cluster(),
                            "Node " + offer.node() + " of cluster " + offer.cluster() + " was enrolled with hosts "
                                    + String.join(", ", received.hosts()),
                            Map.of("identity", identity.uri(), "hosts", String.join(",", received.hosts())));
            return new Issued(response(List.of(issued), heartbeatKeys(identity, issued)));
        } catch (CredentialsException e) {
            return new Refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Refused("failed to read or write the CA files: " + e.getMessage());
        }
    }

    private Optional<String> problem(String host, JoinTokens.Offer offer, Identity identity) throws IOException {
        if (CertificateHosts.LOCAL.contains(host)
                || offer.hosts().stream().anyMatch(pattern -> CertificateHosts.matches(pattern, host))) {
            return Optional.empty();
        }
        if (!offer.hosts().isEmpty()) {
            return Optional.of(
                    "the join token is valid for " + String.join(", ", offer.hosts()) + ", but not for " + host);
        }
        return new KnownHosts(directory.hosts())
                .otherOwner(host, identity)
                .map(owner -> host + " is already in the certificate of " + owner
                        + ": if both run on that host, create the token with `pgbaton security join --hosts " + host
                        + "`");
    }

    /// Renews the certificates of a component that has a valid certificate.
    public Result renew(RenewalRequest request) {
        try {
            X509Certificate current = authenticate(request);
            Identity identity = Identity.of(current).orElseThrow();
            if (identity instanceof Identity.Person || request.requests().size() > MAX_SIGNING_REQUESTS) {
                return new Refused(
                        "user certificates are not renewed automatically: run `pgbaton security issue` to create a new one");
            }
            return CertificateAuthority.withRevocationLock(directory, () -> renewed(request, current, identity));
        } catch (CredentialsException e) {
            return new Refused(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the valid certificate that signed the request, or throws a [CredentialsException].
    X509Certificate authenticate(RenewalRequest request) {
        try {
            X509Certificate current = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(request.certificate()));
            Instant now = clock.instant();
            TrustedAuthorities trusted =
                    new TrustedAuthorities(PemFile.certificates(directory.certificates()), directory.revocations());
            Optional<String> problem = trusted.problem(current, now, new Readmission(directory, clock).grace());
            Optional<Identity> identity = Identity.of(current);
            if (problem.isPresent() || identity.isEmpty()) {
                throw new CredentialsException("the certificate was rejected: "
                        + problem.orElse("it has no pgbaton identity")
                        + ". Enroll this component again, or allow expired certificates to be renewed"
                        + " by running `pgbaton security renew --readmit 2h` on the CA host");
            }
            if (!request.isSignedBy(current)) {
                throw new CredentialsException("the request is not signed with the key of "
                        + identity.get().uri());
            }
            if (KeyPairs.isForDecisions(current.getPublicKey())) {
                throw new CredentialsException(
                        "a renewal request must be signed with tls.key, not with a decision key");
            }
            Duration skew =
                    Duration.between(Instant.ofEpochMilli(request.at()), now).abs();
            if (skew.compareTo(MAX_REQUEST_AGE) > 0) {
                throw new CredentialsException("the clocks of the client and the CA host differ by " + skew.toMinutes()
                        + " minutes: synchronize them");
            }
            return current;
        } catch (CertificateException | ClassCastException e) {
            throw new CredentialsException("the certificate cannot be parsed");
        }
    }

    /// Checks revocation again under the lock, so that a concurrently revoked component gets no new certificate.
    private Result renewed(RenewalRequest request, X509Certificate current, Identity identity) {
        if (new TrustedAuthorities(PemFile.certificates(directory.certificates()), directory.revocations())
                .isRevoked(current)) {
            return new Refused("the certificate was rejected: it is revoked");
        }
        List<X509Certificate> issued = issue(request, current, identity);
        issued.forEach(successor -> new CaMerge(directory, clock).recordRenewal(current, successor));
        X509Certificate newest = issued.isEmpty() ? current : issued.getFirst();
        return new Issued(response(issued, heartbeatKeys(identity, newest)));
    }

    /// TLS certificates keep their hosts. Certificates for decision keys have none.
    private List<X509Certificate> issue(RenewalRequest request, X509Certificate current, Identity identity) {
        if (request.requests().isEmpty()) {
            return List.of(); // works while the CA key is offline
        }
        CertificateAuthority authority = CertificateAuthority.open(directory, clock);
        List<X509Certificate> issued = new ArrayList<>();
        for (byte[] der : request.requests()) {
            ParsedSigningRequest received = ParsedSigningRequest.parse(der);
            boolean tls = !KeyPairs.isForDecisions(received.key());
            issued.add(authority.issue(
                    identity,
                    received.key(),
                    tls ? CertificateHosts.of(current) : List.of(),
                    CredentialsWriter.validityOf(identity)));
        }
        return List.copyOf(issued);
    }

    private byte[] heartbeatKeys(Identity identity, X509Certificate current) {
        return CredentialsWriter.heartbeatKeys(directory, identity, current)
                .format()
                .getBytes(StandardCharsets.US_ASCII);
    }

    private IssuedCredentials response(List<X509Certificate> certificates, byte[] heartbeatKeys) {
        return new IssuedCredentials(
                certificates.stream().map(CredentialsIssuer::der).toList(),
                PemFile.certificates(directory.certificates()).stream()
                        .map(CredentialsIssuer::der)
                        .toList(),
                directory.revocations().stream().map(CredentialsIssuer::der).toList(),
                heartbeatKeys,
                directory.controlHosts().orElse(null));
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

package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fetches a component's current credentials from the failover service.
public record CredentialsFetcher(LiveCredentials credentials, InstantSource clock) {

    private record NewPair(CredentialsDirectory.KeyFiles files, KeyPair keys) {}

    /// Updates the trust material and heartbeat keys and, if `renew` is set, the keys and certificates. Returns an
    /// error message on failure.
    public Optional<String> run(boolean renew) {
        CredentialsDirectory directory = credentials.directory();
        if (!Files.exists(directory.issuer())) {
            return Optional.of(directory.issuer()
                    + " is missing: it must contain the URL of the failover service that renews these credentials");
        }
        // two agents run briefly during a handover
        try (FileChannel file = PrivateFile.openLock(directory.path().resolve("renewal.lock"));
                FileLock lock = file.tryLock()) {
            return lock == null ? Optional.empty() : run(directory, renew);
        } catch (OverlappingFileLockException _) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("failed to renew the credentials in " + directory.path() + ": " + e);
        }
    }

    private Optional<String> run(CredentialsDirectory directory, boolean renew) throws IOException {
        Credentials current = credentials.current();
        List<NewPair> pairs = renew ? newPairs(directory) : List.of();
        List<byte[]> requests = pairs.stream()
                .map(pair -> SigningRequest.of(pair.keys(), List.of()))
                .toList();
        String issuer = Stream.concat(
                        Stream.of(Files.readString(directory.issuer()).strip()),
                        credentials.discoveredHosts().unlisted().stream()
                                .map(host -> ControlHosts.url(host, Identity.Kind.FAILOVER)))
                .distinct()
                .collect(Collectors.joining(","));
        return switch (new IssuerClient(issuer, credentials.trustManager())
                .renew(RenewalRequest.of(current.tls(), clock.millis(), requests))) {
            case IssuerClient.Success(IssuedCredentials issued) -> install(directory, current, pairs, issued);
            case IssuerClient.Refused(String reason) ->
                Optional.of("the failover service rejected the request: " + reason);
            case IssuerClient.Unavailable(String reason) ->
                Optional.of("the failover service is unreachable: " + reason);
        };
    }

    private static List<NewPair> newPairs(CredentialsDirectory directory) {
        List<NewPair> pairs = new ArrayList<>();
        for (CredentialsDirectory.KeyFiles files : directory.pairs()) {
            boolean tls = files.equals(directory.tls());
            pairs.add(new NewPair(files, tls ? KeyPairs.forTls() : KeyPairs.forDecisions()));
        }
        return pairs;
    }

    private static Optional<String> install(
            CredentialsDirectory directory, Credentials current, List<NewPair> pairs, IssuedCredentials issued)
            throws IOException {
        try {
            List<X509Certificate> authorities = IssuedCredentials.read(issued.authorities());
            if (authorities.stream().noneMatch(current.trusted().authorities()::contains)) {
                return Optional.of(
                        "the failover service trusts none of the CAs in " + directory.authorities()
                                + ": it belongs to another fleet, or this component missed a CA rotation and must be enrolled again");
            }
            List<X509Certificate> certificates = IssuedCredentials.read(issued.certificates());
            for (int index = 0; index < pairs.size(); index++) {
                if (certificates.size() != pairs.size()
                        || !new Credentials.CertifiedKey(
                                        certificates.subList(index, index + 1),
                                        pairs.get(index).keys().getPrivate())
                                .keyMatches()) {
                    return Optional.of("the failover service returned certificates that do not match the request");
                }
            }
            issued.writeTrust(directory);
            for (int index = 0; index < pairs.size(); index++) {
                NewPair pair = pairs.get(index);
                pair.files().replace(KeyPairs.toPem(pair.keys().getPrivate()), PemFile.encode(certificates.get(index)));
            }
            directory.writeKeyStore();
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of("the failover service returned an invalid certificate: " + e.getMessage());
        }
    }
}

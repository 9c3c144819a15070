package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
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

/// Fetches a component's current credentials from the failover service.
public record CredentialsFetch(LiveCredentials credentials, InstantSource clock) {

    private record NewPair(CredentialsFolder.KeyFiles files, KeyPair keys) {}

    /// Updates the trust material and heartbeat keys and, if `renew` is set, the keys and certificates. Returns an
    /// error message on failure.
    public Optional<String> run(boolean renew) {
        CredentialsFolder folder = credentials.folder();
        if (!Files.exists(folder.issuer())) {
            return Optional.of(
                    folder.issuer() + " is missing: it must contain the URL of the failover service that renews these credentials");
        }
        // two agents run briefly during a handover
        try (FileChannel file = PrivateFile.openLock(folder.path().resolve("renewal.lock"));
                FileLock lock = file.tryLock()) {
            return lock == null ? Optional.empty() : run(folder, renew);
        } catch (OverlappingFileLockException _) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("failed to renew the credentials in " + folder.path() + ": " + e);
        }
    }

    private Optional<String> run(CredentialsFolder folder, boolean renew) throws IOException {
        Credentials now = credentials.current();
        List<NewPair> pairs = renew ? newPairs(folder) : List.of();
        List<byte[]> requests = pairs.stream()
                .map(pair -> SigningRequest.of(pair.keys(), List.of()))
                .toList();
        String issuer = Files.readString(folder.issuer());
        return switch (new IssuerClient(issuer, credentials.trustManager())
                .renew(RenewalRequest.of(now.tls(), clock.millis(), requests))) {
            case IssuerClient.Answered(IssuedCredentials issued) -> take(folder, now, pairs, issued);
            case IssuerClient.Refused(String why) -> Optional.of("the failover service rejected the request: " + why);
            case IssuerClient.Away(String why) -> Optional.of("the failover service is unreachable: " + why);
        };
    }

    private static List<NewPair> newPairs(CredentialsFolder folder) {
        List<NewPair> pairs = new ArrayList<>();
        for (CredentialsFolder.KeyFiles files : folder.pairs()) {
            boolean tls = files.equals(folder.tls());
            pairs.add(new NewPair(files, tls ? FreshKeys.forTls() : FreshKeys.forDecisions()));
        }
        return pairs;
    }

    private static Optional<String> take(
            CredentialsFolder folder, Credentials now, List<NewPair> pairs, IssuedCredentials issued)
            throws IOException {
        try {
            List<X509Certificate> authorities = IssuedCredentials.read(issued.authorities());
            if (authorities.stream().noneMatch(now.trusted().authorities()::contains)) {
                return Optional.of("the failover service trusts none of the CAs in " + folder.authorities()
                        + ": it belongs to another fleet, or this component missed a CA rotation and must be enrolled again");
            }
            List<X509Certificate> certificates = IssuedCredentials.read(issued.certificates());
            for (int each = 0; each < pairs.size(); each++) {
                if (certificates.size() != pairs.size()
                        || !new Credentials.KeyPairOf(
                                        certificates.subList(each, each + 1),
                                        pairs.get(each).keys().getPrivate())
                                .isPair()) {
                    return Optional.of("the failover service returned certificates that do not match the request");
                }
            }
            issued.writeTrust(folder);
            for (int each = 0; each < pairs.size(); each++) {
                NewPair pair = pairs.get(each);
                pair.files()
                        .replace(FreshKeys.written(pair.keys().getPrivate()), PemFile.written(certificates.get(each)));
            }
            folder.writeKeyStore();
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of("the failover service returned an invalid certificate: " + e.getMessage());
        }
    }
}

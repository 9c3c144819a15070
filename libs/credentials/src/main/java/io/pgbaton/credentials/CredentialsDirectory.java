package io.pgbaton.credentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A component's credential files, as created by `pgbaton security` and `pgbaton node enrol`. All are PEM except
/// [#heartbeatKeys]. Files that contain a key are readable only by their owner.
public record CredentialsDirectory(Path path) {

    /// The trusted CA certificates: normally one, and two during a rotation.
    public Path authorities() {
        return path.resolve("fleet.crt");
    }

    /// This component's certificate chain.
    public Path certificate() {
        return path.resolve("tls.crt");
    }

    public Path key() {
        return path.resolve("tls.key");
    }

    /// The certificate revocation lists. This file is optional.
    public Path revoked() {
        return path.resolve("revoked.crl");
    }

    /// The Ed25519 certificate with which the failover service signs decisions. Other components sign with [#key].
    public Path decisionCertificate() {
        return path.resolve("decision.crt");
    }

    public Path decisionKey() {
        return path.resolve("decision.key");
    }

    /// See [HeartbeatKeys].
    public Path heartbeatKeys() {
        return path.resolve("heartbeat.keys");
    }

    /// The comma-separated URLs of the failover service that renews these files. Without it, nothing is renewed.
    public Path issuer() {
        return path.resolve("issuer");
    }

    /// [#key] and [#certificate] in one file, as Kafka's tools require. Only servers and users have it.
    public Path keyStore() {
        return path.resolve("keystore.pem");
    }

    public KeyFiles tls() {
        return new KeyFiles(path, "tls");
    }

    public KeyFiles decisions() {
        return new KeyFiles(path, "decision");
    }

    /// Created in advance, so that the decision key can be rotated while the CA is offline.
    public KeyFiles nextDecisions() {
        return new KeyFiles(path, "decision-next");
    }

    /// Returns the key pairs that exist, which are the ones that a renewal replaces.
    public List<KeyFiles> pairs() {
        return Stream.of(tls(), decisions(), nextDecisions())
                .filter(pair -> Files.exists(pair.certificate()))
                .toList();
    }

    /// `NAME.crt` and `NAME.key`, which are replaced together.
    public record KeyFiles(Path directory, String name) {

        public Path certificate() {
            return directory.resolve(name + ".crt");
        }

        public Path key() {
            return directory.resolve(name + ".key");
        }

        /// Replaces the pair with a PKCS #8 `key` and its chain `certificates`, both in PEM. After a crash, the
        /// next start finds either the old pair or the new one.
        public void replace(byte[] key, String certificates) throws IOException {
            KeyFiles staged = staged();
            PrivateFile.write(staged.key(), key);
            PemFile.write(staged.certificate(), certificates);
            replaceWith(staged);
        }

        private KeyFiles staged() {
            return new KeyFiles(directory, name + "-new");
        }

        /// Moves `next` over this pair. If `next` has a certificate but no key, this completes an interrupted
        /// move.
        public void replaceWith(KeyFiles next) throws IOException {
            if (Files.exists(next.key())) {
                AtomicFiles.move(next.key(), key());
            }
            AtomicFiles.move(next.certificate(), certificate());
        }

        private void complete(KeyFiles next) throws IOException {
            if (Files.exists(next.certificate()) && !Files.exists(next.key())) {
                AtomicFiles.move(next.certificate(), certificate());
            }
        }
    }

    /// Completes any replacement that was interrupted by a crash.
    void complete() {
        try {
            for (KeyFiles pair : List.of(tls(), decisions(), nextDecisions())) {
                pair.complete(pair.staged());
            }
            decisions().complete(nextDecisions());
        } catch (NoSuchFileException _) {
            // another process completed it concurrently
        } catch (IOException e) {
            throw new CredentialsException("failed to complete an interrupted renewal in " + path
                    + "; check that this user can write to it: " + e);
        }
    }

    /// Rewrites [#keyStore] if it exists.
    public void writeKeyStore() throws IOException {
        if (Files.exists(keyStore())) {
            String both = Files.readString(key()) + Files.readString(certificate());
            PrivateFile.write(keyStore(), both);
        }
    }

    /// Returns the certificate that signs records: that of the decision key, if there is one.
    Path recordCertificate() {
        return Files.exists(decisionCertificate()) ? decisionCertificate() : certificate();
    }

    Path recordKey() {
        return Files.exists(decisionCertificate()) ? decisionKey() : key();
    }

    /// Returns an error message if a file is missing or a key is readable by other users.
    public Optional<String> problem() {
        if (Files.isDirectory(path) && !Files.isExecutable(path)) {
            return Optional.of(path + " is not readable by this user: run chown -R " + System.getProperty("user.name")
                    + " " + path);
        }
        for (Path needed : new Path[] {authorities(), certificate(), key()}) {
            if (!Files.isReadable(needed)) {
                return Optional.of(
                        needed + (Files.exists(needed) ? " is not readable by this user" : " is missing")
                                + ": run `pgbaton node enrol` to create a node's credentials, or `pgbaton security init` for the services");
            }
        }
        return PrivateFile.problem(key())
                .or(() -> PrivateFile.problem(decisionKey()))
                .or(() -> PrivateFile.problem(heartbeatKeys()));
    }
}

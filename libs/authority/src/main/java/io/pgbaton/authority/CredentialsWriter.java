package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Writes a component's complete [CredentialsDirectory] on the CA host: new keys, their certificates and trust
/// material.
public record CredentialsWriter(CertificateAuthority authority, Duration validity) {

    /// Certificates are renewed after two thirds of this period.
    public static final Duration DEFAULT_VALIDITY = Duration.ofDays(90);

    /// Kafka brokers and the history database do not renew their certificates automatically.
    private static final Duration SERVER_VALIDITY = Duration.ofDays(365);

    public static Duration validityOf(Identity identity) {
        return identity instanceof Identity.Server ? SERVER_VALIDITY : DEFAULT_VALIDITY;
    }

    /// Writes the credentials, replacing any existing keys. `hosts` are the component's host names and addresses.
    public CredentialsDirectory write(Identity identity, List<String> hosts, Path path) {
        CredentialsDirectory directory = new CredentialsDirectory(path);
        try {
            PrivateFile.createDirectory(path);
            X509Certificate certificate = replace(directory.tls(), identity, KeyPairs.forTls(), hosts);
            writeTrust(authority.directory(), identity, certificate, directory);
            if (identity instanceof Identity.Service service && service.kind() == Identity.Kind.FAILOVER) {
                replace(directory.decisions(), identity, KeyPairs.forDecisions(), List.of());
                replace(directory.nextDecisions(), identity, KeyPairs.forDecisions(), List.of());
            }
            boolean needsKeyStore = identity instanceof Identity.Server || identity instanceof Identity.Person;
            if (needsKeyStore && !Files.exists(directory.keyStore())) {
                PrivateFile.write(directory.keyStore(), new byte[0]);
            }
            directory.writeKeyStore();
            return directory;
        } catch (IOException e) {
            throw new CredentialsException("failed to write the credentials in " + path + ": " + e.getMessage());
        }
    }

    /// Creates the next decision key.
    public void writeNextDecisions(Identity identity, CredentialsDirectory directory) {
        try {
            replace(directory.nextDecisions(), identity, KeyPairs.forDecisions(), List.of());
        } catch (IOException e) {
            throw new CredentialsException(
                    "failed to write the credentials in " + directory.path() + ": " + e.getMessage());
        }
    }

    private X509Certificate replace(
            CredentialsDirectory.KeyFiles files, Identity identity, KeyPair pair, List<String> hosts)
            throws IOException {
        X509Certificate issued = authority.issue(identity, pair.getPublic(), hosts, validity);
        files.replace(KeyPairs.toPem(pair.getPrivate()), PemFile.encode(issued));
        return issued;
    }

    private static void writeTrust(
            CaDirectory from, Identity identity, X509Certificate certificate, CredentialsDirectory directory)
            throws IOException {
        PemFile.write(directory.authorities(), Files.readString(from.certificates()));
        PemFile.write(directory.revoked(), Files.readString(from.revoked()));
        String heartbeats = heartbeatKeys(from, identity, certificate).format();
        if (!heartbeats.isEmpty()) {
            PrivateFile.write(directory.heartbeatKeys(), heartbeats);
        }
        from.controlHosts().ifPresent(hosts -> hosts.storeIn(directory.path()));
        if (Files.exists(from.issuer())) {
            PemFile.write(directory.issuer(), Files.readString(from.issuer()));
        }
    }

    /// Updates the CA certificates, revocation lists and heartbeat keys of a component on this host.
    public static void refresh(CaDirectory from, Identity identity, CredentialsDirectory directory) {
        try {
            writeTrust(from, identity, PemFile.certificate(directory.certificate()), directory);
        } catch (IOException e) {
            throw new CredentialsException(
                    "failed to write the credentials in " + directory.path() + ": " + e.getMessage());
        }
    }

    /// Returns the heartbeat keys that a component may have. A node's keys are bound to its certificate, so
    /// revoking the certificate also revokes them.
    public static HeartbeatKeys heartbeatKeys(CaDirectory directory, Identity identity, X509Certificate certificate) {
        HeartbeatKeys all = HeartbeatKeys.read(directory.heartbeatKeys());
        return switch (identity) {
            case Identity.Node node ->
                all.ofNode(node.cluster(), node.node(), IssuedCertificates.hex(certificate.getSerialNumber()));
            case Identity.Service service ->
                switch (service.kind()) {
                    case FAILOVER -> only(all, HeartbeatKeys.Reader.FAILOVER);
                    case MONITOR -> only(all, HeartbeatKeys.Reader.MONITOR);
                    case NOTIFIER -> HeartbeatKeys.NONE;
                };
            case Identity.Server _, Identity.Person _ -> HeartbeatKeys.NONE;
        };
    }

    private static HeartbeatKeys only(HeartbeatKeys all, HeartbeatKeys.Reader reader) {
        return new HeartbeatKeys(Map.of(reader, all.of(reader)));
    }
}

package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.FreshKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Writes a component's complete [CredentialsFolder] on the CA host: new keys, their certificates and trust
/// material.
public record NewCredentials(Authority authority, Duration life) {

    /// Certificates are renewed after two thirds of this period.
    public static final Duration USUAL_LIFE = Duration.ofDays(90);

    /// Kafka brokers and the history database do not renew their certificates automatically.
    private static final Duration SERVERS_LIFE = Duration.ofDays(365);

    public static Duration lifeOf(Identity identity) {
        return identity instanceof Identity.Server ? SERVERS_LIFE : USUAL_LIFE;
    }

    /// Writes the credentials, replacing any existing keys. `hosts` are the component's host names and addresses.
    public CredentialsFolder write(Identity identity, List<String> hosts, Path path) {
        CredentialsFolder folder = new CredentialsFolder(path);
        try {
            PrivateFile.createFolder(path);
            X509Certificate own = replace(folder.tls(), identity, FreshKeys.forTls(), hosts);
            writeTrust(authority.folder(), identity, own, folder);
            if (identity instanceof Identity.Service service && service.kind() == Identity.Kind.FAILOVER) {
                replace(folder.decisions(), identity, FreshKeys.forDecisions(), List.of());
                replace(folder.nextDecisions(), identity, FreshKeys.forDecisions(), List.of());
            }
            boolean forKafkasPrograms = identity instanceof Identity.Server || identity instanceof Identity.Person;
            if (forKafkasPrograms && !Files.exists(folder.keyStore())) {
                PrivateFile.write(folder.keyStore(), new byte[0]);
            }
            folder.writeKeyStore();
            return folder;
        } catch (IOException e) {
            throw new CredentialsProblem("failed to write the credentials in " + path + ": " + e.getMessage());
        }
    }

    /// Creates the next decision key.
    public void writeNextDecisions(Identity identity, CredentialsFolder folder) {
        try {
            replace(folder.nextDecisions(), identity, FreshKeys.forDecisions(), List.of());
        } catch (IOException e) {
            throw new CredentialsProblem("failed to write the credentials in " + folder.path() + ": " + e.getMessage());
        }
    }

    private X509Certificate replace(
            CredentialsFolder.KeyFiles files, Identity identity, KeyPair pair, List<String> hosts) throws IOException {
        X509Certificate issued = authority.issue(identity, pair.getPublic(), hosts, life);
        files.replace(FreshKeys.written(pair.getPrivate()), PemFile.written(issued));
        return issued;
    }

    private static void writeTrust(
            AuthorityFolder from, Identity identity, X509Certificate own, CredentialsFolder folder) throws IOException {
        PemFile.write(folder.authorities(), Files.readString(from.certificates()));
        PemFile.write(folder.revoked(), Files.readString(from.revoked()));
        String heartbeats = heartbeatKeys(from, identity, own).written();
        if (!heartbeats.isEmpty()) {
            PrivateFile.write(folder.heartbeatKeys(), heartbeats.getBytes(StandardCharsets.US_ASCII));
        }
        if (Files.exists(from.issuer())) {
            PemFile.write(folder.issuer(), Files.readString(from.issuer()));
        }
    }

    /// Updates the CA certificates, revocation lists and heartbeat keys of a component on this host.
    static void refresh(AuthorityFolder from, Identity identity, CredentialsFolder folder) {
        try {
            writeTrust(
                    from, identity, PemFile.certificates(folder.certificate()).getFirst(), folder);
        } catch (IOException e) {
            throw new CredentialsProblem("failed to write the credentials in " + folder.path() + ": " + e.getMessage());
        }
    }

    /// Returns the heartbeat keys that a component may have. A node's keys are bound to its certificate, so
    /// revoking the certificate also revokes them.
    public static HeartbeatKeys heartbeatKeys(AuthorityFolder folder, Identity identity, X509Certificate own) {
        HeartbeatKeys all = HeartbeatKeys.read(folder.heartbeatKeys());
        return switch (identity) {
            case Identity.Node node ->
                all.ofNode(node.cluster(), node.node(), IssuedCertificates.hex(own.getSerialNumber()));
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
        Map<HeartbeatKeys.Reader, List<byte[]>> some = new EnumMap<>(HeartbeatKeys.Reader.class);
        some.put(reader, all.of(reader));
        return new HeartbeatKeys(some);
    }
}

package io.pgbaton.authority;

import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The CA's files. Anyone with [#key] can impersonate any component, so it belongs only on the host that issues
/// certificates and can be kept offline when not in use.
public record CaDirectory(Path path) {

    /// All trusted CA certificates. The issuing CA comes first; others are present during a rotation.
    public Path certificates() {
        return path.resolve("fleet.crt");
    }

    public Path key() {
        return path.resolve("fleet.key");
    }

    /// The key of the next CA, which is already trusted but does not issue certificates yet.
    public Path nextKey() {
        return path.resolve("fleet-next.key");
    }

    /// The key of the previous CA, which is kept to revoke the certificates that it issued.
    public Path formerKey() {
        return path.resolve("fleet-former.key");
    }

    /// Returns an error message if one of the secret files is readable by other users.
    public Optional<String> problem() {
        return Stream.of(key(), nextKey(), formerKey(), heartbeatKeys(), nextHeartbeatKeys(), tokenKey())
                .flatMap(secret -> PrivateFile.problem(secret).stream())
                .findFirst();
    }

    /// The master keys from which each node's heartbeat keys are derived ([io.pgbaton.credentials.HeartbeatKeys]).
    public Path heartbeatKeys() {
        return path.resolve("heartbeat.keys");
    }

    /// The next heartbeat keys, while they are being distributed.
    public Path nextHeartbeatKeys() {
        return path.resolve("heartbeat-next.keys");
    }

    /// Holds a copy of every issued certificate, named by its hexadecimal serial number, so that it can be revoked.
    public Path issued() {
        return path.resolve("issued");
    }

    /// One revocation list for each trusted CA. PostgreSQL requires a list for each, even an empty one.
    public Path revoked() {
        return path.resolve("revoked.crl");
    }

    /// Reads [#revoked]. Throws a [CredentialsException] if it is missing, because continuing with an empty list
    /// would make every revoked certificate valid again.
    public List<X509CRL> revocations() {
        List<X509CRL> lists = PemFile.revocations(revoked());
        if (lists.isEmpty()) {
            throw new CredentialsException(revoked()
                    + " (the certificate revocation list) is missing: copy the file of the same name from the credentials"
                    + " directory of any component");
        }
        return lists;
    }

    /// The time until which expired certificates can be renewed ([io.pgbaton.authority.Readmission]).
    public Path readmission() {
        return path.resolve("readmission");
    }

    /// The certificate of the key that signs login tokens.
    public Path tokenCertificate() {
        return path.resolve("token.crt");
    }

    public Path tokenKey() {
        return path.resolve("token.key");
    }

    /// The hexadecimal serial number of the token key created by a rotation. Deleted when the older keys are
    /// revoked.
    public Path tokenRotation() {
        return path.resolve("token.rotation");
    }

    /// Holds the owner of each login token, named by the token's hexadecimal serial number.
    public Path tokens() {
        return path.resolve("tokens");
    }

    /// Holds the join tokens, named by ID. Only a hash of each secret is stored.
    public Path joins() {
        return path.resolve("joins");
    }

    /// The owner of each host name and address in an issued certificate ([KnownHosts]).
    public Path hosts() {
        return path.resolve("hosts");
    }

    /// The comma-separated URLs of the failover service that issues certificates.
    public Path issuer() {
        return path.resolve("issuer");
    }

    /// The CA's journal, with one line per operation ([CaJournal]).
    public Path journal() {
        return path.resolve("journal");
    }

    /// The settings that `pgbaton join` gives to new nodes.
    public Path joinSettings() {
        return path.resolve("join.json");
    }

    /// The upper limit for the lifetime of certificates, in seconds. This file is optional.
    public JsonFile<Long> lifetime() {
        return new JsonFile<>(path.resolve("lifetime"), Long.class);
    }

    /// Returns empty until the fleet is prepared for more control hosts.
    public Optional<ControlHosts> controlHosts() {
        return ControlHosts.in(path).read();
    }

    /// The control host that this directory is on.
    public JsonFile<String> localHost() {
        return new JsonFile<>(path.resolve("local-host"), String.class);
    }

    /// What a new control host must know before it joins. It contains no secret.
    public Path controlLayout() {
        return path.resolve("control-layout.json");
    }

    /// Holds the configuration files that all control hosts share. A newer revision sorts after an older one.
    public Path sharedSettings() {
        return path.resolve("settings");
    }

    /// Holds the predecessor of each certificate that was renewed in a fleet with several control hosts.
    Path renewals() {
        return path.resolve("renewals");
    }

    /// Whether this is a copy, which renews certificates but accepts no change that could conflict with the CA host.
    public boolean isReplica() {
        return controlHosts()
                .filter(hosts -> !localHost().read().equals(Optional.of(hosts.caHost())))
                .isPresent();
    }

    public void requireCaHost() {
        if (isReplica()) {
            throw new CredentialsException("this must be done on the CA host, "
                    + controlHosts().orElseThrow().caHost()
                    + ". If that host is down, run `pgbaton control promote` on another control host");
        }
    }
}

package io.pgbaton.fleet.load;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.OwnSignatures;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/// Issues credentials from the fleet's CA to simulated agents. Each has its own certificate and heartbeat
/// keys, so the services verify as much as they would for real agents. The certificates share one key pair.
final class LoadSigners {

    private final KafkaClock clock = new KafkaClock(InstantSource.system());
    private final OwnSignatures unread = new OwnSignatures(0);
    private final KeyPair pair = KeyPairs.forTls();
    private final CertificateAuthority authority;
    private final Credentials service;
    private final boolean monitored;

    /// Without a monitor, its half of each report's signature is left as zeros.
    LoadSigners(FleetDirectory folder, boolean monitored) {
        this.monitored = monitored;
        this.authority = CertificateAuthority.open(new CaDirectory(folder.caDirectory()), InstantSource.system());
        this.service = Credentials.read(
                new CredentialsDirectory(folder.credentials(ServiceInstance.first(ServiceKind.FAILOVER))));
    }

    RecordSigner failoverService() {
        return new RecordSigner(() -> service, clock, unread);
    }

    RecordSigner agent(ClusterId cluster, NodeId node) {
        Identity identity = new Identity.Node(authority.fleet(), cluster, node);
        X509Certificate certificate =
                authority.issue(identity, pair.getPublic(), List.of("localhost"), CredentialsWriter.DEFAULT_VALIDITY);
        Credentials.CertifiedKey key = new Credentials.CertifiedKey(List.of(certificate), pair.getPrivate());
        HeartbeatKeys keys = CredentialsWriter.heartbeatKeys(authority.directory(), identity, certificate);
        HeartbeatKeys.Reader failover = HeartbeatKeys.Reader.FAILOVER;
        Credentials credentials = new Credentials(
                identity,
                key,
                key,
                service.trusted(),
                monitored ? keys : new HeartbeatKeys(Map.of(failover, keys.of(failover)), keys.certificate()));
        return new RecordSigner(() -> credentials, clock, unread);
    }
}

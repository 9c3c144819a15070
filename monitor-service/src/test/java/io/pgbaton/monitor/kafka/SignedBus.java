package io.pgbaton.monitor.kafka;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.BusSecurity;
import io.pgbaton.kafka.SignedRecords;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Configures the monitor to accept only signed records.
public final class SignedBus implements QuarkusTestResourceLifecycleManager {

    private static final String FOLDER = "pgbaton.test.signed";
    private static final Duration LIFE = Duration.ofDays(1);

    @Override
    public Map<String, String> start() {
        Path folder = Folders.temporary("signed");
        System.setProperty(FOLDER, folder.toString());
        Authority authority =
                Authority.create(new AuthorityFolder(folder.resolve("authority")), "test", InstantSource.system());
        NewCredentials credentials = new NewCredentials(authority, LIFE);
        CredentialsFolder own = credentials.write(
                new Identity.Service("test", Identity.Kind.MONITOR, "m1"), List.of(), folder.resolve("monitor"));
        credentials.write(
                new Identity.Node("test", new ClusterId("signed"), new NodeId(2)), List.of(), folder.resolve("agent"));
        return Map.of(
                "pgbaton.security.credentials",
                own.path().toString(),
                "pgbaton.security.signatures",
                "require",
                "pgbaton.kafka.security.protocol",
                "PLAINTEXT");
    }

    /// Returns the Kafka connection settings for the agent of node 2 in the cluster `signed`.
    static BusAddress agent(String bootstrapServers) {
        LiveCredentials own = new LiveCredentials(
                new CredentialsFolder(Path.of(System.getProperty(FOLDER)).resolve("agent")));
        return new BusAddress(
                bootstrapServers,
                BusSecurity.NONE,
                Optional.of(SignedRecords.of(own, SignatureRules.all(SignatureRules.Mode.REQUIRE))));
    }

    @Override
    public void stop() {
        Folders.delete(Path.of(System.getProperty(FOLDER)));
    }
}

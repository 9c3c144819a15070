package io.pgbaton.cli.control;

import io.pgbaton.cli.client.ServiceTls;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.KafkaSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;

/// The embedded Kafka broker and controller of this host.
record LocalBroker(ControlSetup control) {

    static final Path FILE = HostFiles.ETC.resolve("kafka.properties");
    static final CredentialsDirectory CREDENTIALS =
            new CredentialsDirectory(ControlSettings.SECURITY.path().resolve("kafka"));
    private static final String UNIT = "pgbaton-kafka";
    private static final String VOTERS = "controller.quorum.voters";

    static Identity identity(String fleet, int id) {
        return new Identity.Server(fleet, id == 1 ? "kafka" : "kafka-control-" + id);
    }

    /// Starts a member of the cluster with this ID, or else a new cluster.
    void start(Optional<String> cluster) {
        control.issue(identity(control.settings().fleet(), control.id()), CREDENTIALS, UNIT);
        // Formatted storage is bound to the cluster ID in an existing file.
        if (!Files.exists(FILE)) {
            Map<String, String> settings =
                    HostFiles.readProperties(control.installation().home().resolve("conf/kafka.properties"));
            settings.put("cluster.id", cluster.orElseGet(() -> Uuid.randomUuid().toString()));
            settings.put("node.id", Integer.toString(control.id()));
            settings.put("ssl.keystore.location", CREDENTIALS.keyStore().toString());
            settings.put("ssl.truststore.location", CREDENTIALS.authorities().toString());
            settings.put(
                    "advertised.listeners", "CLIENT://" + control.settings().bus());
            settings.putAll(reachableController(settings));
            settings.putAll(cluster.isPresent() ? quorum() : Map.of());
            settings.values().removeIf(String::isEmpty);
            HostFiles.write(FILE, HostFiles.properties(settings), "root:", "644");
        }
        control.installation().enableWithoutRestarts(UNIT);
    }

    private Map<String, String> reachableController(Map<String, String> settings) {
        String address = control.settings().host() + ":" + ControlSettings.CONTROLLER_PORT;
        return Map.of(
                "listeners",
                settings.getOrDefault("listeners", "").replace("CONTROLLER://127.0.0.1", "CONTROLLER://"),
                "advertised.listeners",
                settings.getOrDefault("advertised.listeners", "").replaceFirst(",CONTROLLER://[^,]*", "")
                        + ",CONTROLLER://" + address,
                VOTERS,
                control.id() + "@" + address);
    }

    /// Without static voters, a broker that has lost its storage cannot found a second cluster.
    private Map<String, String> quorum() {
        return Map.of(
                VOTERS,
                "",
                "controller.quorum.bootstrap.servers",
                control.hosts().addresses(ControlSettings.CONTROLLER_PORT));
    }

    void useCurrentQuorum() {
        HostFiles.update(FILE, quorum());
    }

    /// Whether the running controller listens only on the loopback address, as it does after an upgrade from 0.2.0.
    boolean needsRestart() {
        try (ServerSocket _ =
                new ServerSocket(ControlSettings.CONTROLLER_PORT, 1, InetAddress.ofLiteral("127.0.0.2"))) {
            return HostFiles.readProperties(FILE).containsKey(VOTERS);
        } catch (IOException _) {
            return false;
        }
    }

    void restartReachable() {
        HostFiles.update(FILE, reachableController(HostFiles.readProperties(FILE)));
        HostCommand.of("systemctl", "restart", UNIT).run();
    }

    /// A broker that has been running since version 0.2.0 reads its certificate only at startup.
    void loadRenewedCertificate() {
        try {
            if (new ServiceTls(Optional.of(CREDENTIALS))
                    .presentedAt(new InetSocketAddress(control.settings().host(), ControlSettings.KAFKA_PORT))
                    .equals(PemFile.certificate(CREDENTIALS.certificate()))) {
                return;
            }
        } catch (IOException e) {
            control.session().progress("warning: cannot check the broker's certificate: " + e.getMessage());
        }
        if (needsRestart()) {
            HostCommand.of("systemctl", "try-restart", UNIT).run();
        }
    }

    interface Change {
        void apply(KafkaMembership kafka) throws ExecutionException, InterruptedException;
    }

    /// Repeats a change until it succeeds.
    void change(Change change) {
        try (Admin admin = connect()) {
            SetupPlan.retry(UNIT, () -> apply(admin, change));
        }
    }

    void tryOnce(Change change) {
        try (Admin admin = connect()) {
            apply(admin, change);
        }
    }

    private Admin connect() {
        // The administrator's credentials may have been moved to a workstation. Brokers are superusers too.
        Map<String, Object> settings = ClientSettings.admin(
                new KafkaEndpoint(control.settings().bus(), KafkaSecurity.of(new LiveCredentials(CREDENTIALS))),
                "pgbaton-control");
        // A quorum change, or a broker that copies partitions, needs Kafka's longer default timeouts.
        settings.keySet().removeIf(name -> name.contains(".timeout."));
        return Admin.create(settings);
    }

    private void apply(Admin admin, Change change) {
        try {
            change.apply(new KafkaMembership(admin, control.hosts()));
        } catch (ExecutionException | KafkaException e) {
            throw new CommandFailed(ExitCode.CONNECTION, "Kafka: " + KafkaErrors.describe(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted");
        }
    }
}

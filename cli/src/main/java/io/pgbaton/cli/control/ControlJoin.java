package io.pgbaton.cli.control;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaMerge;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.setup.NodeAdmissionClient;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.CaCopy;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;

/// The steps of `pgbaton init --join`.
record ControlJoin(JoinToken token, String host) {

    private static final CaDirectory AUTHORITY = ControlSettings.SECURITY.authority();
    static final JsonFile<String> NONCE = new JsonFile<>(SetupPlan.DIRECTORY.resolve("control-nonce"), String.class);

    /// Checks the token, unless this host already has the CA.
    ControlLayout layout(SetupPlan plan) {
        if (plan.isDone("ca")) {
            return ControlLayout.in(AUTHORITY).read().orElseThrow();
        }
        String text = admit(true)
                .parts()
                .getFirst()
                .text(AUTHORITY.controlLayout().getFileName().toString());
        if (JsonCodec.read(text.getBytes(StandardCharsets.ISO_8859_1), ControlLayout.class)
                instanceof JsonCodec.Known<ControlLayout>(ControlLayout layout)) {
            return layout;
        }
        throw CommandFailed.badConfig(
                "the CA host runs an incompatible version: install the same packages on both hosts");
    }

    void addSteps(SetupPlan plan, ControlSetup control, ControlLayout layout, Optional<HistoryServer> history) {
        control.addUsers(plan);
        plan.add("ca", "copy the CA and create the certificates for " + host, () -> {
            CaCopy copy = admit(false);
            control.createAuthorityDirectory();
            new CaMerge(AUTHORITY, InstantSource.system()).apply(copy.hosts().caHost(), copy);
            control.issueCredentials();
        });
        control.broker()
                .ifPresent(broker -> plan.add(
                        "kafka",
                        "start Kafka on port " + ControlSettings.KAFKA_PORT,
                        () -> broker.start(Optional.ofNullable(layout.kafkaCluster()))));
        plan.add("files", "copy the services' configuration to " + HostFiles.ETC, new ControlSync(control)::configure);
        history.ifPresent(server ->
                plan.add("history", "clone the history database", new HistoryCluster(control, server)::cloneStandby));
        control.addServices(plan);
        control.broker()
                .ifPresent(broker -> plan.add(
                        "replicas",
                        "extend Kafka's quorum and replicas, once there are three hosts",
                        () -> broker.change(kafka -> kafka.spread(control.id()))));
    }

    private CaCopy admit(boolean dryRun) {
        return NodeAdmissionClient.request(() ->
                new NodeEnrollment(token).admitControlHost(host, NONCE.read().orElse(""), dryRun));
    }
}

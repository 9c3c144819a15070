package io.pgbaton.cli.control;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.setup.NodeRegistration;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.JsonFile;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/// Checks whether the fleet tolerates the loss of a control host.
public final class ControlHealth {

    public static final ClusterId HISTORY_CLUSTER = HistoryCluster.NAME;
    public static final JsonFile<Instant> LAST_BACKUP =
            new JsonFile<>(SetupPlan.DIRECTORY.resolve("last-backup"), Instant.class);

    private final List<String> issues = new ArrayList<>();

    private ControlHealth() {}

    public static boolean isControlHost() {
        return Files.isReadable(ControlSettings.STORED.path());
    }

    /// Returns one line for each obstacle.
    public static List<String> issues(Session session) {
        ControlSetup control = ControlSetup.existing(session);
        if (control.hosts().hosts().size() < KafkaMembership.REPLICAS) {
            return List.of("there are fewer than three control hosts: run `pgbaton control invite`");
        }
        ControlHealth health = new ControlHealth();
        health.checkServices(control);
        control.broker().ifPresent(broker -> health.check(() -> broker.tryOnce(health::checkKafka)));
        if (control.settings().history() == null) {
            health.check(() -> health.checkHistory(session.failover().view(HistoryCluster.NAME), control.hosts()));
        }
        return health.issues;
    }

    private void checkServices(ControlSetup control) {
        for (String host : control.hosts().names()) {
            Map<String, String> variables = new HashMap<>(control.session().environment());
            variables.putAll(control.settings().on(host).cliUrls());
            Session remote = control.session().with(variables);
            check(() -> {
                remote.failover().requireReady();
                remote.monitor().requireReady();
                remote.notifier().requireReady();
                remote.notifier()
                        .listSubscriptions()
                        .complaints()
                        .forEach(complaint -> issues.add("the notifier on " + host + ": " + complaint));
            });
        }
    }

    private void checkKafka(KafkaMembership kafka) throws ExecutionException, InterruptedException {
        Set<Integer> voters = kafka.currentVoters();
        kafka.hosts().hosts().stream()
                .filter(host -> !voters.contains(host.id()))
                .forEach(host -> issues.add("the Kafka controller on " + host.name()
                        + " does not vote: start it, or run `pgbaton control sync --kafka`"));
        long weak = kafka.partitions().values().stream()
                .filter(partition -> partition.isr().size() < KafkaMembership.REPLICAS)
                .count();
        if (weak > 0) {
            issues.add(weak + " Kafka partitions have fewer than three replicas in sync");
        }
    }

    private void checkHistory(ClusterView view, ControlHosts hosts) {
        hosts.hosts().stream()
                .filter(host -> !(view.phase() instanceof Phase.Steady)
                        || view.member(new NodeId(host.id()))
                                .filter(member -> NodeRegistration.votes(view, member))
                                .isEmpty())
                .forEach(host -> issues.add("the history database on " + host.name()
                        + " cannot take over: see `pgbaton cluster show " + HistoryCluster.NAME + "`"));
    }

    private void check(Runnable check) {
        try {
            check.run();
        } catch (CommandFailed e) {
            issues.add(e.line());
        }
    }
}

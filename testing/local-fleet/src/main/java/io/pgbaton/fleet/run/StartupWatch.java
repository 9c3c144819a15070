package io.pgbaton.fleet.run;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.kafka.BrokerLaunch;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.ProgressWatch;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Waits until each component of a fleet works, for as long as it makes progress. If a component exits or stalls, the
/// error quotes the end of its log.
final class StartupWatch {

    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(90);

    /// A login with TLS and SCRAM takes seconds on a busy machine.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

    /// The SQL states `duplicate_object` and `duplicate_database`.
    private static final List<String> ALREADY_EXISTS = List.of("42710", "42P04");

    /// The prefixes of the SQL states for a lost connection, a server that starts or stops, and a standby.
    private static final List<String> NOT_WRITABLE = List.of("08", "57P", "25006");

    private final Fleet fleet;
    private final FleetPrograms programs;
    private final ServerClient servers;

    StartupWatch(Fleet fleet, FleetPrograms programs) {
        this.fleet = fleet;
        this.programs = programs;
        this.servers = new ServerClient(fleet.login(), LOGIN_TIMEOUT);
    }

    void awaitBrokers() {
        for (int number = 1; number <= fleet.plan().brokers(); number++) {
            Path folder = fleet.folder().broker(number);
            awaitStarted(Fleet.brokerName(number), programs.brokerLog(number), () -> BrokerLaunch.isReady(folder));
        }
    }

    void service(ServiceInstance service) {
        ReadinessProbe readiness = new ReadinessProbe(service, fleet.login());
        awaitStarted(service.name(), fleet.folder().log(service), readiness::isReady);
    }

    void awaitSinks() {
        awaitStarted(
                Fleet.SINKS,
                programs.sinksLog(),
                () -> ReadinessProbe.isListening(fleet.plan().smtpPort())
                        && ReadinessProbe.isListening(fleet.plan().webhookPort()));
    }

    void createHistoryDatabase() {
        servers.execute(fleet.plan().history(), "postgres", List.of("CREATE DATABASE pgbaton"));
    }

    /// Registers the initial primary, creates the demo's database and clones all standbys.
    void setUpCluster(ClusterPlan cluster, ConsoleOutput console) {
        long begin = System.nanoTime();
        NodePlan primary = cluster.firstPrimary();
        submitUntilAccepted(primary, new Request.RegisterPrimary(new NodeId(primary.number())));
        FailoverApi failover = new FailoverApi(fleet.login());
        // Until its promotion is confirmed, the primary loses its lease whenever Kafka is slow (rule L9).
        await(primary, "is the confirmed primary", () -> failover.isSteady(cluster));
        for (NodePlan standby : cluster.firstStandbys()) {
            submitUntilAccepted(standby, new Request.CloneStandby(new NodeId(standby.number())));
        }
        create(
                primary,
                "ROLE " + Secrets.APP + " LOGIN PASSWORD '" + fleet.secrets().app() + "'");
        create(primary, "DATABASE " + Secrets.APP + " OWNER " + Secrets.APP);
        for (NodePlan standby : cluster.firstStandbys()) {
            await(
                    standby,
                    "streams",
                    () -> servers.snapshot(standby)
                            .filter(snapshot -> snapshot.inRecovery() && snapshot.receiving())
                            .isPresent());
        }
        await(primary, "has all its standbys", () -> servers.isFullyStreaming(cluster));
        await(primary, "has automatic failover armed", () -> failover.isArmed(cluster));
        console.done(
                "cluster " + cluster.name() + ": " + primary.name() + " is primary, "
                        + cluster.firstStandbys().size() + " streaming",
                (System.nanoTime() - begin) / 1_000_000);
    }

    /// Creates `object`, and retries while the server is restarting. An interrupted attempt may have committed.
    private void create(NodePlan primary, String object) {
        await(primary, "accepts writes", () -> {
            try {
                servers.execute(primary, "postgres", List.of("CREATE " + object));
                return true;
            } catch (FleetException e) {
                String state = e.getCause() instanceof SQLException cause ? String.valueOf(cause.getSQLState()) : "";
                if (ALREADY_EXISTS.contains(state)) {
                    return true;
                }
                if (NOT_WRITABLE.stream().anyMatch(state::startsWith)) {
                    return false;
                }
                throw e;
            }
        });
    }

    void awaitHealthyInMonitor() {
        MonitorApi monitor = new MonitorApi(fleet.login());
        ServiceInstance service = ServiceInstance.first(ServiceKind.MONITOR);
        boolean seen = awaitProgram(service.name(), fleet.folder().log(service), () -> {
            try {
                List<ClusterStatus> clusters = monitor.clusters();
                return clusters.size() == fleet.plan().clusters().size()
                        && clusters.stream().allMatch(cluster -> cluster.health() == ClusterStatus.Health.OK);
            } catch (FleetException e) {
                return false;
            }
        });
        if (!seen) {
            throw new FleetException("The standbys are streaming, but the monitor does not report all clusters as"
                    + " healthy. See " + ServiceKind.MONITOR.url(fleet.plan()) + "/api/v1/clusters and "
                    + fleet.folder().log(service));
        }
    }

    /// Retries until the request is accepted, because the failover service may not know the node yet.
    private void submitUntilAccepted(NodePlan node, Request.Wish wish) {
        FailoverApi failover = new FailoverApi(fleet.login());
        StringBuilder lastError = new StringBuilder();
        boolean accepted = awaitNode(node, () -> {
            try {
                RequestStatus status = failover.submit(node.cluster(), wish);
                return status.state() != RequestStatus.State.REFUSED;
            } catch (FleetException e) {
                lastError.replace(0, lastError.length(), String.valueOf(e.getMessage()));
                return false;
            }
        });
        if (!accepted) {
            Path log = fleet.folder().agentLog(node);
            throw new FleetException(
                    "The failover service did not accept " + wish.getClass().getSimpleName() + " for " + node.label()
                            + ": " + lastError + ". End of " + log + ":\n" + TestDirectories.lastLinesOf(log, 12));
        }
    }

    private void await(NodePlan node, String what, BooleanSupplier condition) {
        Path log = fleet.folder().agentLog(node);
        if (!awaitNode(node, condition)) {
            throw new FleetException("Failed to wait until " + node.label() + " " + what + ": "
                    + (fleet.host(node).isGuardRunning() ? "no progress" : "its agent has exited") + ". End of " + log
                    + ":\n" + TestDirectories.lastLinesOf(log, 12));
        }
    }

    private boolean awaitNode(NodePlan node, BooleanSupplier condition) {
        List<Path> logs = new ArrayList<>(
                List.of(fleet.folder().agentLog(node), fleet.folder().postgresLog(node)));
        fleet.plan().failovers().forEach(service -> logs.add(fleet.folder().log(service)));
        Host host = fleet.host(node);
        return new ProgressWatch(STALL_TIMEOUT, logs, host::agent).awaitWhile(host::isGuardRunning, condition);
    }

    private void awaitStarted(String name, Path log, BooleanSupplier condition) {
        if (!awaitProgram(name, log, condition)) {
            throw new FleetException("Failed to start " + name + ": "
                    + (fleet.process(name).isEmpty() ? "the process has exited" : "no progress")
                    + ". End of " + log + ":\n" + TestDirectories.lastLinesOf(log, 12));
        }
    }

    private boolean awaitProgram(String name, Path log, BooleanSupplier condition) {
        return new ProgressWatch(STALL_TIMEOUT, List.of(log), () -> fleet.process(name))
                .awaitWhile(() -> fleet.process(name).isPresent(), condition);
    }
}

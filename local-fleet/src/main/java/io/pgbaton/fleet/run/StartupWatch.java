package io.pgbaton.fleet.run;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.ask.MonitorApi;
import io.pgbaton.fleet.ask.ReadinessProbe;
import io.pgbaton.fleet.ask.Servers;
import io.pgbaton.fleet.folder.Secrets;
import io.pgbaton.fleet.kafka.BrokerLaunch;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.ProgressWatch;
import io.pgbaton.fleet.programs.FleetPrograms;
import java.nio.file.Path;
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

    private final Fleet fleet;
    private final FleetPrograms programs;
    private final Servers servers;

    StartupWatch(Fleet fleet, FleetPrograms programs) {
        this.fleet = fleet;
        this.programs = programs;
        this.servers = new Servers(fleet.login(), LOGIN_TIMEOUT);
    }

    void brokers() {
        for (int number = 1; number <= fleet.plan().brokers(); number++) {
            Path folder = fleet.folder().broker(number);
            up(Fleet.brokerName(number), programs.brokerLog(number), () -> BrokerLaunch.isReady(folder));
        }
    }

    void service(ServiceInstance service) {
        ReadinessProbe readiness = new ReadinessProbe(service, fleet.login());
        up(service.name(), fleet.folder().log(service), readiness::holds);
    }

    void sinks() {
        up(
                Fleet.SINKS,
                programs.sinksLog(),
                () -> ReadinessProbe.listens(fleet.plan().smtpPort())
                        && ReadinessProbe.listens(fleet.plan().webhookPort()));
    }

    void createHistoryDatabase() {
        servers.execute(fleet.plan().history(), "postgres", List.of("CREATE DATABASE pgbaton"));
    }

    /// Registers the initial primary, creates the demo's database and clones all standbys.
    void becomeWhole(ClusterPlan cluster, ConsoleOutput terminal) {
        long begin = System.nanoTime();
        NodePlan primary = cluster.firstPrimary();
        ask(primary, new Request.RegisterPrimary(new NodeId(primary.number())));
        await(primary, "accepts writes", () -> servers.primaryOf(cluster).isPresent());
        for (NodePlan standby : cluster.firstStandbys()) {
            ask(standby, new Request.CloneStandby(new NodeId(standby.number())));
        }
        servers.execute(
                primary,
                "postgres",
                List.of(
                        "CREATE ROLE " + Secrets.APP + " LOGIN PASSWORD '"
                                + fleet.secrets().app() + "'",
                        "CREATE DATABASE " + Secrets.APP + " OWNER " + Secrets.APP));
        for (NodePlan standby : cluster.firstStandbys()) {
            await(
                    standby,
                    "streams",
                    () -> servers.look(standby)
                            .filter(look -> look.inRecovery() && look.receiving())
                            .isPresent());
        }
        await(primary, "has all its standbys", () -> servers.isWhole(cluster));
        FailoverApi failover = new FailoverApi(fleet.login());
        await(primary, "has automatic failover armed", () -> failover.isArmed(cluster));
        terminal.done(
                "cluster " + cluster.name() + ": " + primary.name() + " is primary, "
                        + cluster.firstStandbys().size() + " streaming",
                (System.nanoTime() - begin) / 1_000_000);
    }

    void monitorSeesAll() {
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
    private void ask(NodePlan node, Request.Wish wish) {
        FailoverApi failover = new FailoverApi(fleet.login());
        StringBuilder why = new StringBuilder();
        boolean accepted = awaitNode(node, () -> {
            try {
                RequestStatus status = failover.ask(node.cluster(), wish);
                return status.state() != RequestStatus.State.REFUSED;
            } catch (FleetException e) {
                why.replace(0, why.length(), String.valueOf(e.getMessage()));
                return false;
            }
        });
        if (!accepted) {
            throw new FleetException("The failover service did not accept "
                    + wish.getClass().getSimpleName() + " for " + node.label() + ": " + why);
        }
    }

    private void await(NodePlan node, String what, BooleanSupplier condition) {
        Path log = fleet.folder().agentLog(node);
        if (!awaitNode(node, condition)) {
            throw new FleetException("Failed to wait until " + node.label() + " " + what + ": "
                    + (fleet.host(node).guardRuns() ? "no progress" : "its agent has exited") + ". End of " + log
                    + ":\n" + Folders.lastLinesOf(log, 12));
        }
    }

    private boolean awaitNode(NodePlan node, BooleanSupplier condition) {
        List<Path> logs = new ArrayList<>(
                List.of(fleet.folder().agentLog(node), fleet.folder().postgresLog(node)));
        fleet.plan().failovers().forEach(service -> logs.add(fleet.folder().log(service)));
        Host host = fleet.host(node);
        return new ProgressWatch(STALL_TIMEOUT, logs, host::agent).awaitWhile(host::guardRuns, condition);
    }

    private void up(String name, Path log, BooleanSupplier condition) {
        if (!awaitProgram(name, log, condition)) {
            throw new FleetException("Failed to start " + name + ": "
                    + (fleet.process(name).isEmpty() ? "the process has exited" : "no progress")
                    + ". End of " + log + ":\n" + Folders.lastLinesOf(log, 12));
        }
    }

    private boolean awaitProgram(String name, Path log, BooleanSupplier condition) {
        return new ProgressWatch(STALL_TIMEOUT, List.of(log), () -> fleet.process(name))
                .awaitWhile(() -> fleet.process(name).isPresent(), condition);
    }
}

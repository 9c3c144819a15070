package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// Determines a cluster's one current obstacle. Only the failover service knows why a lost primary has no successor,
/// so its last report applies then. For a cluster with a primary, the obstacle is what would prevent a failover.
public record CurrentObstacle(ClusterSnapshot now, FailoverParameters configured) {

    /// The failover service has reacted to a lost primary within this time after the lease.
    private static final Duration REACTION_TIME = Duration.ofSeconds(20);

    public Optional<Obstacle> find() {
        ClusterView view = now.view();
        if (now.isStale()) {
            return waiting(
                    Reason.KAFKA_UNAVAILABLE,
                    "the state of the nodes is unknown",
                    "Restore Kafka, and check it",
                    "pgbaton service status");
        }
        if (view.policy().detached() != null) {
            return waiting(
                    Reason.CLUSTER_DETACHED,
                    "pgbaton does not manage it",
                    "To resume automatic failover, attach it",
                    command("cluster attach"));
        }
        if (now.isStandbyCluster() || view.wasRemoved()) {
            return Optional.empty();
        }
        if (now.isWithoutFailoverService()) {
            return noService("no instance is connected to Kafka");
        }
        if (now.isViewMissing()) {
            return reported(ClusterView.empty(view.cluster()))
                    .or(() -> Optional.of(Obstacle.inProgress(
                            view, Reason.VIEW_UNCONFIRMED, "the view is being restored from the agents")));
        }
        return view.primary()
                .map(this::find)
                .orElseGet(() -> waiting(
                        Reason.NO_PRIMARY_REGISTERED,
                        "the cluster has no view",
                        "Register the primary on its host",
                        "pgbaton primary register"));
    }

    private Optional<Obstacle> find(NodeId primary) {
        ClusterView view = now.view();
        if (!now.isReporting(primary) && now.hasStreamingStandby(primary)) {
            return waiting(
                    Reason.PRIMARY_AGENT_UNREACHABLE,
                    "no heartbeats from " + now.name(primary),
                    "Check the agent on that host, and its connection to Kafka",
                    "systemctl status pgbaton-agent");
        }
        if (now.hasSteadyPrimary()) {
            return ofFailover();
        }
        return reported(view).or(() -> Obstacle.inherentIn(view)).or(() -> switch (view.phase()) {
            case Phase.Freezing open ->
                Optional.of(
                        Obstacle.inProgress(view, open.cause(), "the election for term " + open.next() + " is open"));
            case Phase.Stopping _ ->
                Optional.of(Obstacle.inProgress(view, Reason.SWITCHOVER_REQUESTED, now.name(primary) + " is stopping"));
            default -> beforeElection(primary);
        });
    }

    private Optional<Obstacle> reported(ClusterView view) {
        return Obstacle.reportedFor(view, now.state().recent());
    }

    private Optional<Obstacle> beforeElection(NodeId primary) {
        long limit = settings().detectionMillis() + REACTION_TIME.toMillis();
        if (now.node(primary).ageMillis(now.asOf()) > limit) {
            return noService("no election has started, although " + now.name(primary) + " is silent");
        }
        return Optional.of(Obstacle.inProgress(
                now.view(),
                now.isReporting(primary) ? Reason.PRIMARY_RELEASED : Reason.PRIMARY_SILENT,
                now.name(primary) + " does not accept writes, and no election has started yet"));
    }

    private Optional<Obstacle> ofFailover() {
        ClusterPolicy policy = now.view().policy();
        Optional<ClusterPolicy.Pause> pause = policy.paused().filter(set -> !set.isOver(now.asOf()));
        if (pause.isPresent()) {
            return waiting(
                    Reason.PAUSED,
                    "paused by " + pause.get().by() + ": " + pause.get().reason(),
                    "Resume automatic failover",
                    command("service unpause"));
        }
        return ofSuccessor()
                .or(() -> policy.failedOver()
                        .filter(last -> !last.acknowledged() && ClusterReadiness.isRecent(last, now, settings()))
                        .map(last -> Obstacle.of(
                                Reason.FAILED_OVER_LATELY,
                                "the limit applies until "
                                        + last.at()
                                                .plus(settings().minimumInterval())
                                                .truncatedTo(ChronoUnit.SECONDS),
                                true,
                                "To lift it immediately, acknowledge that failover",
                                command("cluster acknowledge"))));
    }

    private Optional<Obstacle> ofSuccessor() {
        Successor successor = Successor.of(now, settings().maximumLagBytes());
        String whatIf = command("cluster what-if");
        if (successor.best().isEmpty()) {
            return switch (successor.reason()) {
                case FAILOVER_MANUAL ->
                    waiting(Reason.FAILOVER_MANUAL, "an operator must promote a standby", "See the candidates", whatIf);
                case SYNCHRONOUS_QUORUM_MISSING ->
                    waiting(
                            successor.reason(),
                            "no standby is certain to have every acknowledged commit",
                            "Restore the synchronous standbys",
                            whatIf);
                default ->
                    waiting(Reason.NO_CANDIDATE, "no standby can be promoted", "Add or repair a standby", whatIf);
            };
        }
        if (successor.reason() == Reason.LAG_ABOVE_LIMIT) {
            return waiting(
                    Reason.LAG_ABOVE_LIMIT,
                    "the best standby is " + now.name(successor.best().get().node()),
                    "Find the cause of the lag",
                    command("cluster history"));
        }
        return successor
                .unfit()
                .flatMap(why -> waiting(Reason.STANDBY_UNFIT, why, "Fix the defect, then check again", whatIf));
    }

    private FailoverParameters settings() {
        return configured.overriddenBy(now.view().policy());
    }

    private static Optional<Obstacle> noService(String evidence) {
        return waiting(
                Reason.FAILOVER_SERVICE_UNAVAILABLE,
                evidence,
                "Check the service on each control host",
                "systemctl status pgbaton-failover");
    }

    private static Optional<Obstacle> waiting(Reason reason, String evidence, String step, String command) {
        return Optional.of(Obstacle.of(reason, evidence, false, step, command));
    }

    private String command(String verb) {
        return "pgbaton " + verb + " " + now.view().cluster();
    }
}

package io.pgbaton.agent.settings;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.SettingPlan;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.TargetedRecovery;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the server's configuration with the [SettingPlan] and repairs the difference (rule N2), and keeps
/// `standby.signal` in place (rule L5). It runs in the control loop, so it cannot interfere with a promotion.
public final class RequiredSettings {

    private static final Logger LOG = LoggerFactory.getLogger(RequiredSettings.class);

    private static final String RECORD = "settings";

    private final ServerContext server;
    private final DecisionLogState decisions;
    private final Events events;
    private final SessionSupplier session;
    private final AppliedSettings applied;
    private final InheritedSettingsRepair inherited;
    private final ClusterMarker marker;
    private final UpstreamSettingsRefresh refresh;
    private final SynchronizedStandbySlots synchronizedSlots;
    /// The active `primary_conninfo` when the node last needed no move.
    private @Nullable String followed;
    private final LogThrottle warnings = new LogThrottle();

    public RequiredSettings(ServerContext server, ClusterContext cluster, SessionSupplier session) {
        this.server = server;
        this.decisions = cluster.decisions();
        this.events = cluster.events();
        this.session = session;
        this.applied = new AppliedSettings(server, events, RECORD);
        this.inherited = new InheritedSettingsRepair(server, events);
        this.marker = new ClusterMarker(server, events);
        this.refresh = new UpstreamSettingsRefresh(server);
        this.synchronizedSlots = new SynchronizedStandbySlots(server);
    }

    /// Configures a stopped server as a standby, and returns why it must not start. `upstream` has the settings that
    /// change its upstream, if any.
    public static Optional<String> beforeStart(ServerContext server, Events events, Map<String, String> upstream) {
        try {
            Optional<String> problem = new InheritedSettingsRepair(server, events).beforeStart();
            if (problem.isPresent()) {
                return problem;
            }
            Map<String, String> found = server.directory().autoConf().values();
            Map<String, String> required =
                    SettingPlan.forStandby(server.assignment().view(), leaseMillis(server), server.isRestoring());
            Map<String, String> all = new TreeMap<>(required);
            all.putAll(upstream);
            server.postgres().configure(all);
            new AppliedSettings(server, events, RECORD).applied(required, found);
            return Optional.empty();
        } catch (IOException | SQLException e) {
            return Optional.of(ServerContext.oneLine(e));
        }
    }

    /// Removes the agent's values from a server that is being detached, whether it runs or not.
    public void handOver(Assignment assignment) throws IOException, SQLException {
        apply(assignment, Role.STANDBY, false);
    }

    /// Runs before each move of a node that the agent controls.
    public void enforce(Assignment assignment, Move move) {
        Observation observation = server.observer().last();
        reportChangedUpstream(observation, move);
        if (observation.state() == ServerState.NO_DATA || observation.state() == ServerState.REBUILDING) {
            return;
        }
        try {

            if (decisions.isCaughtUp()) {
                server.directory().ensureStandbySignal();
                marker.check(observation, assignment.view());
            }
            ServerStatus status = server.statusUnder(assignment).orElse(null);
            if (status != null && (assignment.hasPrimary() || assignment.mode() == NodeMode.EXTERNAL)) {
                apply(assignment, status.role(), observation.streams());
            }
            if (status != null && assignment.mode().followsCurrentView() && assignment.hasPrimary()) {
                maintainReplication(assignment, observation, status);
            }
        } catch (IOException | SQLException | IllegalArgumentException e) {
            warnings.failed(LOG, "apply the required PostgreSQL settings", e);
        }
    }

    private void apply(Assignment assignment, Role role, boolean streams) throws IOException, SQLException {
        AgentConfig.Replication replication = server.replication();
        Map<String, String> found = server.directory().autoConf().values();
        boolean usesSlot = replication.slots()
                && (SlotPlan.nameFor(assignment.self()).equals(found.get(SettingPlan.SLOT_NAME))
                        || applied.has(SettingPlan.SLOT_NAME));
        SettingPlan plan = SettingPlan.of(
                assignment,
                new SettingPlan.Server(role, streams, found, usesSlot),
                leaseMillis(server),
                replication.applyDelay());
        Map<String, String> changes = applied.outstanding(plan.required(), found);
        if (!changes.isEmpty()) {
            server.postgres().configure(session.borrow(), changes);
        }
        for (String name : plan.removed()) {
            server.postgres().reset(name);
        }
        applied.applied(plan.required(), found);
    }

    private void maintainReplication(Assignment assignment, Observation observation, ServerStatus status)
            throws IOException, SQLException {
        boolean primary = status.role() == Role.PRIMARY;
        if (primary) {
            // The previous agent process may have died right after promoting a restored server.
            new TargetedRecovery(server.directory()).finish();
        }
        inherited.check(session, assignment.isSteady() ? status.generation() : null);
        if (primary == assignment.view().isPrimary(assignment.self())) {
            synchronizedSlots.updateIfDue(session, assignment.view(), events);
        }
        if (!primary) {
            refresh.apply(observation, assignment.view());
        }
    }

    /// The move itself points the standby at its upstream again.
    private void reportChangedUpstream(Observation observation, Move move) {
        String active = observation.status() == null
                ? null
                : observation.status().receiver().primaryConninfo();
        if (move instanceof Move.Follow && followed != null && active != null && !active.equals(followed)) {
            AppliedSettings.reportReverted(events, "primary_conninfo");
        }
        followed = move instanceof Move.Stay && observation.streams() ? active : null;
    }

    private static long leaseMillis(ServerContext server) {
        return server.config().timing().lease().toMillis();
    }
}

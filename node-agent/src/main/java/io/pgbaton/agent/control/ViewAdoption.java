package io.pgbaton.agent.control;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.failover.CommitQuorum;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.settings.AppliedSettings;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adopts a newer view: applies it to the lease, to synchronous replication and to the heartbeat.
final class ViewAdoption {

    private static final Logger LOG = LoggerFactory.getLogger(ViewAdoption.class);
    private static final long RETRY_MILLIS = 250;

    private final ClusterContext cluster;
    private final CommitQuorum commits;
    private String checkedGeneration = "";
    private final LogThrottle warnings = new LogThrottle();

    ViewAdoption(ClusterContext cluster, CommitQuorum commits) {
        this.cluster = cluster;
        this.commits = commits;
    }

    /// Updates the lease first. A heartbeat must not name a view until grants are requested from its voters (rule
    /// M1) and commits wait for its standbys (rule F5). Until then, heartbeats name the older version.
    MoveResult adopt(Move.Adopt adopt) {
        DecisionLog log = cluster.log();
        if (log.view().version() != adopt.view()) {
            return MoveResult.PREEMPTED;
        }
        Optional<String> pendingReason = Optional.empty();
        if (log.isSelfPrimary() && log.view().term().equals(adopt.term())) {
            // Kept off the promotion path: only a restart uses the stored view, and it can do without.
            cluster.leases().facts().storeView(cluster.decisions());
            LeaseClock.Leadership leadership = LeaseClock.Leadership.of(log.view(), log.self());
            cluster.leases().change((lease, now) -> lease.isValid(now) ? lease.lead(leadership, now) : lease);
            cluster.leases().write();
            pendingReason = commits.pendingReason(log.view());
        } else {
            prepareCommits(log.view());
        }
        boolean adopted = pendingReason.isEmpty();
        if (adopted || adopt.term().isAbove(cluster.durable().current().term())) {
            cluster.durable()
                    .change(standing -> standing.adopt(adopt.term(), adopted ? adopt.view() : standing.view()));
            cluster.heartbeats().publish();
        }
        pendingReason.ifPresent(reason -> LOG.debug("View {} is not adopted yet: {}", adopt.view(), reason));
        return adopted ? MoveResult.DONE : new MoveResult.Retry(RETRY_MILLIS);
    }

    /// Reverts and reports a manual change of `synchronous_standby_names` on the primary. The server is queried only
    /// after it has reloaded its configuration.
    void enforce(Observation observation) {
        DecisionLog log = cluster.log();
        ServerStatus status = observation.status();
        if (status == null
                || status.generation().equals(checkedGeneration)
                || !observation.runsAs(Role.PRIMARY)
                || !log.isSelfPrimary()
                || !cluster.decisions().isCaughtUp()) {
            return;
        }
        try {
            commits.revertManualChange(
                            log.view(),
                            cluster.durable().current().view() == log.view().version())
                    .ifPresent(this::reportManualChange);
            checkedGeneration = status.generation();
        } catch (IOException | SQLException e) {
            warnings.failed(LOG, "check or restore synchronous_standby_names", e);
        }
    }

    private void reportManualChange(String found) {
        String details =
                "Reverted a manual change of synchronous_standby_names to '" + PrintableText.shortened(found, 200)
                        + "'. A failover can lose the commits made in between until the standbys have received them."
                        + " To change synchronous replication, run `pgbaton cluster policy set`.";
        AppliedSettings.report(cluster.events(), "synchronous_standby_names", details);
    }

    /// The setting has no effect on a standby. It is set early so that it is already active at promotion.
    private void prepareCommits(ClusterView view) {
        try {
            commits.prepare(view);
        } catch (IOException | SQLException e) {
            LOG.warn("Failed to set synchronous_standby_names: {}", ServerContext.oneLine(e));
        }
    }
}

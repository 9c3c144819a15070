package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.SynchronousCommitState;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.SessionQuery;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Applies the view's synchronous replication policy to the server (rules F5, S3).
///
/// A heartbeat that names a view version promises that an election only needs to consult that view's synchronous
/// standbys. The primary therefore adopts a view only when its set is active in every server process, and enough of
/// those standbys have every commit acknowledged earlier. If the view has no such policy, the setting is left to
/// the operator.
public final class CommitQuorum {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /// How long the server's processes get to act on a reload signal.
    private static final long RELOAD_GRACE_NANOS = 200_000_000;

    private final ServerContext server;
    private final PreopenedSession session;
    /// The names of the view's synchronous standbys, once commits wait for exactly these.
    private @Nullable SynchronousStandbyNames active;
    /// The names from the most recently adopted view.
    private @Nullable SynchronousStandbyNames previous;
    private @Nullable Quorum configured;
    private @Nullable Long seenAt;
    private @Nullable Lsn targetLsn;
    /// The last setting of this agent that the primary was seen to use.
    private @Nullable String applied;
    /// Whether the checkpointer may not have enabled synchronous commits yet.
    private boolean enabling;

    public CommitQuorum(ServerContext server, PreopenedSession session) {
        this.session = session;
        this.server = server;
    }

    private record Quorum(int required, List<String> names) {

        String setting() {
            return SynchronousCommitState.setting(required, names);
        }
    }

    private static Optional<SynchronousStandbyNames> standbyNames(ClusterView view) {
        return view.policy().commitsWaitFor().map(synchronous -> SynchronousStandbyNames.of(synchronous, view));
    }

    private static Quorum all(SynchronousStandbyNames standbyNames) {
        return new Quorum(standbyNames.required(), standbyNames.all());
    }

    /// On the primary: returns empty if commits wait as the view specifies. Otherwise returns the reason, and the
    /// caller must retry.
    public Optional<String> pendingReason(ClusterView view) {
        Optional<SynchronousStandbyNames> standbyNames = standbyNames(view);
        if (standbyNames.isEmpty() || standbyNames.get().equals(active)) {
            return Optional.empty();
        }
        try {
            return pendingReason(standbyNames.get());
        } catch (SQLException | IOException e) {
            return Optional.of(ServerContext.oneLine(e));
        }
    }

    private Optional<String> pendingReason(SynchronousStandbyNames standbyNames) throws SQLException, IOException {
        Quorum quorum = all(standbyNames);
        SynchronousStandbyNames earlier = previous;
        if (earlier != null) {
            SynchronousCommitState current = queryState();
            quorum = new Quorum(standbyNames.required(), standbyNames.transitionFrom(earlier, current::hasSender));
        }
        if (!quorum.equals(configured)) {
            configure(quorum);
        }
        Optional<String> pendingReason = pendingReason(
                quorum, standbyNames.names().containsKey(server.config().node().id()));
        if (pendingReason.isEmpty() && !quorum.equals(all(standbyNames))) {
            return Optional.of("a renamed standby has not connected under its new name yet");
        }
        if (pendingReason.isEmpty()) {
            active = standbyNames;
            previous = standbyNames;
        }
        return pendingReason;
    }

    private SynchronousCommitState queryState() throws SQLException {
        return query(SynchronousCommitState::query);
    }

    /// Uses the open session if the agent is locked out. The postmaster reloads before it signals that session.
    private <T> T query(SessionQuery<T> query) throws SQLException {
        try (Connection connection = server.postgres().connect(TIMEOUT)) {
            return query.run(connection);
        } catch (SQLException e) {
            if (!SessionFailure.isLockedOut(e)) {
                throw e;
            }
            return query.run(session.borrow());
        }
    }

    /// A set that `includesSelf` blocks all commits and lets no standby be elected, so it needs no confirmation.
    private Optional<String> pendingReason(Quorum quorum, boolean includesSelf) throws SQLException, IOException {
        SynchronousCommitState found = queryState();
        if (!found.setting().equals(quorum.setting())) {
            configure(quorum);
            return Optional.of("the server has not reloaded its configuration yet");
        }
        applied = found.setting();
        if (seenAt == null) {
            seenAt = System.nanoTime();
        }
        if (System.nanoTime() - seenAt < RELOAD_GRACE_NANOS) {
            return Optional.of("waiting for the server processes to apply the setting");
        }
        Optional<String> pendingReason = found.pendingReason(quorum.required(), quorum.names());
        if (pendingReason.isPresent() || includesSelf) {
            return pendingReason;
        }
        if (targetLsn == null) {
            targetLsn = found.end();
        }
        long confirmed = found.countFlushed(targetLsn, quorum.names());
        return confirmed >= quorum.required()
                ? Optional.empty()
                : Optional.of(confirmed + " of " + quorum.setting() + " have WAL up to " + targetLsn);
    }

    /// Sets the quorum before a promotion, or ahead of time on a standby, so that the very first commit is
    /// synchronous.
    public void prepare(ClusterView view) throws SQLException, IOException {
        Optional<SynchronousStandbyNames> standbyNames = standbyNames(view);
        active = null;
        applied = null;
        previous = standbyNames.orElse(null);
        if (standbyNames.isEmpty() || all(standbyNames.get()).equals(configured)) {
            return;
        }
        configure(all(standbyNames.get()));
    }

    /// Like [#prepare], but waits until every new server process uses the setting. If it was empty, commits wait only
    /// after the checkpointer has reloaded it too.
    void prepareNow(ClusterView view) throws SQLException, IOException {
        Optional<Quorum> quorum = standbyNames(view).map(CommitQuorum::all);
        enabling = quorum.filter(next -> next.required() > 0).isPresent()
                && (enabling || currentSetting().isEmpty());
        configured = null;
        prepare(view);
        if (quorum.isEmpty()) {
            return;
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!isReloaded(quorum.get())) {
            if (System.nanoTime() >= deadline) {
                throw new IOException("the server did not apply the new synchronous_standby_names");
            }
            Pause.millis(5);
        }
        if (enabling) {
            Pause.millis(RELOAD_GRACE_NANOS / 1_000_000);
            enabling = false;
        }
        applied = quorum.get().setting();
    }

    private boolean isReloaded(Quorum quorum) throws SQLException {
        return query(connection -> SynchronousCommitState.setting(connection).equals(quorum.setting())
                && (!enabling || SynchronousCommitState.isCheckpointerReady(connection)));
    }

    private String currentSetting() throws SQLException {
        return query(SynchronousCommitState::setting);
    }

    /// On the primary: reverts a setting that this agent did not make, and returns it. `adopted` is whether the node
    /// has adopted `view`, which is all that a restarted agent knows about its earlier setting.
    public Optional<String> revertManualChange(ClusterView view, boolean adopted) throws SQLException, IOException {
        Optional<Quorum> wanted = standbyNames(view).map(CommitQuorum::all).filter(quorum -> quorum.required() > 0);
        if (wanted.isEmpty() || (applied == null && !adopted)) {
            return Optional.empty();
        }
        Quorum expected = configured == null ? wanted.get() : configured;
        String found = currentSetting();
        if (found.equals(expected.setting()) || found.equals(applied)) {
            return Optional.empty();
        }
        configure(expected);
        return Optional.of(found);
    }

    private void configure(Quorum quorum) throws SQLException, IOException {
        configured = null;
        active = null;
        seenAt = null;
        targetLsn = null;
        server.postgres().configure(Map.of("synchronous_standby_names", quorum.setting()));
        configured = quorum;
    }
}

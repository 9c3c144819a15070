package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.postgres.status.SynchronousCommitState;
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

    private static final Duration PATIENCE = Duration.ofSeconds(1);
    /// How long the server's processes get to act on a reload signal.
    private static final long HEEDED_NANOS = 200_000_000;

    private final ServerContext server;
    /// The names of the view's synchronous standbys, once commits wait for exactly these.
    private @Nullable SynchronousStandbyNames inForce;
    /// The names from the most recently adopted view.
    private @Nullable SynchronousStandbyNames before;
    private @Nullable Wanted configured;
    private @Nullable Long seenAt;
    private @Nullable Lsn end;

    public CommitQuorum(ServerContext server) {
        this.server = server;
    }

    private record Wanted(int required, List<String> names) {

        String setting() {
            return SynchronousCommitState.setting(required, names);
        }
    }

    private static Optional<SynchronousStandbyNames> by(ClusterView view) {
        return view.policy().commitsWaitFor().map(synchronous -> SynchronousStandbyNames.of(synchronous, view));
    }

    private static Wanted all(SynchronousStandbyNames by) {
        return new Wanted(by.required(), by.all());
    }

    /// On the primary: returns empty if commits wait as the view specifies. Otherwise returns the reason, and the
    /// caller must retry.
    public Optional<String> lacking(ClusterView view) {
        Optional<SynchronousStandbyNames> by = by(view);
        if (by.isEmpty() || by.get().equals(inForce)) {
            return Optional.empty();
        }
        try {
            return lacking(by.get());
        } catch (SQLException | IOException e) {
            return Optional.of(ServerContext.oneLine(e));
        }
    }

    private Optional<String> lacking(SynchronousStandbyNames by) throws SQLException, IOException {
        Wanted wanted = all(by);
        SynchronousStandbyNames earlier = before;
        if (earlier != null) {
            SynchronousCommitState there = look();
            wanted = new Wanted(by.required(), by.since(earlier, there::shows));
        }
        if (!wanted.equals(configured)) {
            configure(wanted);
        }
        Optional<String> lacking = lacking(wanted);
        if (lacking.isEmpty() && !wanted.equals(all(by))) {
            return Optional.of("a renamed standby has not connected under its new name yet");
        }
        if (lacking.isEmpty()) {
            inForce = by;
            before = by;
        }
        return lacking;
    }

    private SynchronousCommitState look() throws SQLException {
        try (Connection connection = server.postgres().connect(PATIENCE)) {
            return SynchronousCommitState.look(connection);
        }
    }

    private Optional<String> lacking(Wanted wanted) throws SQLException {
        SynchronousCommitState found = look();
        if (!found.setting().equals(wanted.setting())) {
            seenAt = null;
            configured = null;
            return Optional.of("the server has not reloaded its configuration yet");
        }
        if (seenAt == null) {
            seenAt = System.nanoTime();
        }
        if (System.nanoTime() - seenAt < HEEDED_NANOS) {
            return Optional.of("waiting for the server processes to apply the setting");
        }
        Optional<String> lacking = found.lacking(wanted.required(), wanted.names());
        if (lacking.isPresent()) {
            return lacking;
        }
        if (end == null) {
            end = found.end();
        }
        long have = found.have(end, wanted.names());
        return have >= wanted.required()
                ? Optional.empty()
                : Optional.of(have + " of " + wanted.setting() + " have WAL up to " + end);
    }

    /// Sets the quorum before a promotion, or ahead of time on a standby, so that the very first commit is
    /// synchronous.
    public void prepare(ClusterView view) throws SQLException, IOException {
        Optional<SynchronousStandbyNames> by = by(view);
        inForce = null;
        before = by.orElse(null);
        if (by.isEmpty() || all(by.get()).equals(configured)) {
            return;
        }
        configure(all(by.get()));
    }

    /// Like [#prepare], but waits until every new server process uses the setting.
    void prepareNow(ClusterView view) throws SQLException, IOException {
        configured = null;
        prepare(view);
        Optional<Wanted> wanted = by(view).map(CommitQuorum::all);
        if (wanted.isEmpty()) {
            return;
        }
        boolean read = false;
        long until = System.nanoTime() + PATIENCE.toNanos();
        while (!read && System.nanoTime() < until) {
            try (Connection connection = server.postgres().connect(PATIENCE)) {
                read = SynchronousCommitState.setting(connection)
                        .equals(wanted.get().setting());
            }
            if (!read) {
                Pause.millis(5);
            }
        }
        if (!read) {
            throw new IOException("the server did not apply the new synchronous_standby_names");
        }
    }

    private void configure(Wanted wanted) throws SQLException, IOException {
        configured = null;
        inForce = null;
        seenAt = null;
        end = null;
        server.postgres().configure(Map.of("synchronous_standby_names", wanted.setting()));
        configured = wanted;
    }
}

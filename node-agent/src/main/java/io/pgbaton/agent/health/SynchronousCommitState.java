package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Readiness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// A snapshot of a primary's synchronous replication state.
///
/// @param setting `synchronous_standby_names` as a new session sees it, which shows that the postmaster has
///   signaled all processes
/// @param checkpointerReady whether the checkpointer is at a point where it processes a reload. Commits start waiting
/// only after
///   it has.
public record SynchronousCommitState(String setting, boolean checkpointerReady, Lsn end, List<Sender> senders) {

    private static final String SETTING = "SELECT pg_catalog.current_setting('synchronous_standby_names')";
    private static final String SQL = """
            SELECT pg_catalog.current_setting('synchronous_standby_names'), pg_catalog.pg_current_wal_flush_lsn()::text
            """;
    private static final String SENDERS = """
            SELECT application_name, sync_state, coalesce(flush_lsn, '0/0')::text FROM pg_catalog.pg_stat_replication
            """;

    /// A WAL sender. `state` is its `sync_state`, and `flushed` is the position that its standby has flushed.
    public record Sender(String name, String state, Lsn flushed) {

        boolean isIn(TreeSet<String> names) {
            return names.contains(name);
        }
    }

    public SynchronousCommitState {
        senders = List.copyOf(senders);
    }

    /// Returns the setting that requires `required` of `names`, or an empty string for none.
    public static String setting(int required, List<String> names) {
        if (required == 0) {
            return "";
        }
        List<String> quoted = names.stream()
                .map(name -> "\"" + name.replace("\"", "\"\"") + "\"")
                .toList();
        return "ANY " + required + " (" + String.join(", ", quoted) + ")";
    }

    /// Returns how many standbys a setting requires, or 0 if it is empty.
    public static int required(String setting) {
        String text = setting.strip();
        if (text.isEmpty()) {
            return 0;
        }
        int open = text.indexOf('(');
        String[] words =
                open < 0 ? new String[0] : text.substring(0, open).strip().split(" +", -1);
        String number = words.length == 0 ? "" : words[words.length - 1];
        boolean counted =
                !number.isEmpty() && number.length() < 5 && number.chars().allMatch(Character::isDigit);
        return counted ? Integer.parseInt(number) : 1;
    }

    /// Returns the shortfall if commits require more synchronous standbys than are connected.
    public static Optional<Readiness.Unconfirmed> unconfirmed(Connection connection) throws SQLException {
        return Optional.ofNullable(CommitActivity.query(connection).unconfirmed());
    }

    /// Whether a standby with this name is connected.
    public boolean hasSender(String name) {
        return senders.stream().anyMatch(sender -> NodeName.same(sender.name(), name));
    }

    public static String setting(Connection connection) throws SQLException {
        return Jdbc.row(connection, SETTING, row -> row.getString(1));
    }

    /// Unlike [#query], this works during recovery.
    public static boolean isCheckpointerReady(Connection connection) throws SQLException {
        return CheckpointerState.isIdle(connection);
    }

    public static SynchronousCommitState query(Connection connection) throws SQLException {
        List<Sender> senders = Jdbc.rows(
                connection,
                SENDERS,
                row -> new Sender(row.getString(1), row.getString(2), Lsn.parse(row.getString(3))));
        boolean checkpointerReady = CheckpointerState.isIdle(connection);
        return Jdbc.row(
                connection,
                SQL,
                row -> new SynchronousCommitState(
                        row.getString(1), checkpointerReady, Lsn.parse(row.getString(2)), senders));
    }

    /// Returns why commits do not wait for `required` of `names` yet, or empty if they do.
    public Optional<String> pendingReason(int required, List<String> names) {
        if (!setting.equals(setting(required, names))) {
            return Optional.of("the server has not reloaded its configuration yet");
        }
        if (!checkpointerReady) {
            return Optional.of("the checkpointer is busy");
        }
        TreeSet<String> members = new TreeSet<>(Comparator.comparing(String::toLowerCase));
        if (required > 0) {
            members.addAll(names);
        }
        return senders.stream()
                .filter(sender -> sender.isIn(members) == "async".equals(sender.state()))
                .findFirst()
                .map(sender -> "the WAL sender for " + sender.name() + " still uses the previous setting");
    }

    /// Counts the synchronous standbys among `names` that have flushed up to `position`.
    public long countFlushed(Lsn position, List<String> names) {
        TreeSet<String> members = new TreeSet<>(Comparator.comparing(String::toLowerCase));
        members.addAll(names);
        return senders.stream()
                .filter(sender -> sender.isIn(members))
                .filter(sender -> "quorum".equals(sender.state()) || "sync".equals(sender.state()))
                .filter(sender -> sender.flushed().compareTo(position) >= 0)
                .map(Sender::name)
                .distinct()
                .count();
    }
}

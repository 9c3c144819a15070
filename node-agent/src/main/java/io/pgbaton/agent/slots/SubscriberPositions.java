package io.pgbaton.agent.slots;

import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.health.LogicalSlotQuery;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a logical replication client that has received WAL which a failover lost. Such a client resumes beyond
/// the start of the new timeline, and PostgreSQL skips the changes in between without an error.
public final class SubscriberPositions {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriberPositions.class);
    private static final Pattern START =
            Pattern.compile("(?i)START_REPLICATION\\s+SLOT\\s+\\S+\\s+LOGICAL\\s+(\\p{XDigit}{1,8}/\\p{XDigit}{1,8})");

    private static final String COMMAND = """
        SELECT coalesce(a.query, '') FROM pg_catalog.pg_replication_slots AS s
          JOIN pg_catalog.pg_stat_activity AS a ON a.pid = s.active_pid WHERE s.slot_name = ?
        """;

    private final ServerContext server;
    private final KeptSession local;
    private final Events events;

    /// The slots that no client has used on this timeline. Only a first start position reveals the problem.
    private final Set<String> unused = new HashSet<>();

    private boolean wasStandby;
    private @Nullable Timeline timeline;
    private Lsn fork = new Lsn(0);

    public SubscriberPositions(ServerContext server, KeptSession local, Events events) {
        this.server = server;
        this.local = local;
        this.events = events;
    }

    public void check() throws SQLException, IOException {
        ServerStatus status = server.observer().last().status();
        if (status == null || !server.assignment().mode().followsCurrentView()) {
            return;
        }
        if (status.role() != Role.PRIMARY) {
            wasStandby = true;
            return;
        }
        Timeline current = status.wal().timeline();
        boolean isNew = !current.equals(timeline);
        if ((!isNew && unused.isEmpty())
                || current.value() == 1
                || !PostgresVersion.ofNumber(status.version()).decodesOnStandby()) {
            return;
        }
        List<LogicalSlot> slots = local.query(connection -> LogicalSlotQuery.run(connection, List.of()));
        if (isNew) {
            fork = server.directory()
                    .history(current)
                    .beginOf(current)
                    .orElseThrow(() -> new IOException("timeline " + current + " has no history"));
            timeline = current;
            unused.clear();
            slots.stream()
                    .filter(slot -> slot.isUsable() && (wasStandby || !hasAdvanced(slot)))
                    .forEach(slot -> unused.add(slot.name()));
        }
        unused.retainAll(slots.stream()
                .filter(slot -> slot.active() || !hasAdvanced(slot))
                .map(LogicalSlot::name)
                .toList());
        for (LogicalSlot slot : slots) {
            if (slot.active() && unused.contains(slot.name())) {
                inspect(slot.name());
            }
        }
    }

    private boolean hasAdvanced(LogicalSlot slot) {
        return slot.confirmed() != null && slot.confirmed().compareTo(fork) > 0;
    }

    private void inspect(String slot) throws SQLException {
        List<String> command = local.query(connection -> Jdbc.column(connection, COMMAND, slot));
        Matcher start = START.matcher(String.join("", command));
        if (!start.find()) {
            return;
        }
        unused.remove(slot);
        if (Lsn.parse(start.group(1)).compareTo(fork) > 0) {
            String details = "The client of logical replication slot " + slot + " resumed at " + start.group(1)
                    + ", but this primary took over at " + fork
                    + ". The client has changes that the failover lost, and misses this primary's changes between those positions. Compare its data or initialize it again.";
            LOG.error("{}", details);
            events.emit(EventKind.LOGICAL_SUBSCRIBER_AHEAD, slot + " at " + fork, Events.Content.failed(details));
        }
    }
}

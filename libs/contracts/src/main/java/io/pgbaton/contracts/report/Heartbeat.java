package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's state, sent by its agent periodically and immediately after a change. It is under 600 bytes.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Heartbeat(
        ClusterId cluster,
        NodeId node,
        Beat beat,
        Standing standing,
        Server server,
        @Nullable Sight sight) implements Report {

    /// The longest interval of a standby that skips heartbeats (rule L10). The failover service treats a gap of 1.6
    /// s in a cluster's heartbeats as a Kafka stall.
    public static final long MAX_DOUBLED_INTERVAL_MILLIS = 1_000;

    private static final int MAX_MISSED = 6;
    private static final long MIN_TIMEOUT_MILLIS = 3_000;

    @JsonCreator
    public Heartbeat {}

    public Heartbeat(ClusterId cluster, NodeId node, Beat beat, Standing standing, Server server) {
        this(cluster, node, beat, standing, server, null);
    }

    /// Milliseconds since the agent of `primary` last responded to a probe, or null if it never has. A witness always
    /// probes, and an electable standby does so while it receives no grant requests (rule F1a).
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Sight(NodeId primary, @Nullable Long answeredMillisAgo) {}

    /// The agent's incarnation ID (see [Boot]) and this heartbeat's sequence number. `intervalMillis` is the
    /// maximum time until the next heartbeat.
    public record Beat(String boot, long sequence, long intervalMillis) {}

    /// The agent's protocol state. `term` is its current term, and `view` is the view version that it has adopted.
    /// `promised` and `fenced` are stored on disk; a `fenced` at or above a term releases that term's lease (rule
    /// L4).
    public record Standing(Term term, Term promised, Term fenced, long view) {}

    /// The state of PostgreSQL. While the server is not responding, `role` and `replication` are null, and `wal` is
    /// the last position that this agent process saw, if any. `systemId` is null without a data directory.
    /// `copying` is set only during a clone. `unansweredMillis` is how long the agent has been waiting for the
    /// server to respond, or null below one second; all other values are at least that old. `progress` is set
    /// during long-running work other than a clone.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Server(
            ServerState state,
            @Nullable Role role,
            @Nullable SystemId systemId,
            @Nullable Wal wal,
            @Nullable Replication replication,
            @Nullable Copying copying,
            @Nullable Long unansweredMillis,
            @Nullable WorkProgress progress) {
        @JsonCreator
        public Server {}

        public Server(
                ServerState state,
                @Nullable Role role,
                @Nullable SystemId systemId,
                @Nullable Wal wal,
                @Nullable Replication replication,
                @Nullable Copying copying,
                @Nullable Long unansweredMillis) {
            this(state, role, systemId, wal, replication, copying, unansweredMillis, null);
        }

        public Server(
                ServerState state,
                @Nullable Role role,
                @Nullable SystemId systemId,
                @Nullable Wal wal,
                @Nullable Replication replication) {
            this(state, role, systemId, wal, replication, null, null);
        }
    }

    /// The server's WAL positions. A primary reports `written` and `flushed`; a standby reports `received`,
    /// `flushed` and `replayed`. `unarchived` is null if no segment is waiting to be archived.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Wal(
            Timeline timeline,
            @Nullable Lsn written,
            @Nullable Lsn flushed,
            @Nullable Lsn received,
            @Nullable Lsn replayed,
            @Nullable ArchiveBacklog unarchived) {

        @JsonCreator
        public Wal {}

        public Wal(
                Timeline timeline,
                @Nullable Lsn written,
                @Nullable Lsn flushed,
                @Nullable Lsn received,
                @Nullable Lsn replayed) {
            this(timeline, written, flushed, received, replayed, null);
        }

        public Wal with(@Nullable ArchiveBacklog backlog) {
            return new Wal(timeline, written, flushed, received, replayed, backlog);
        }
    }

    /// The replication state. `upstream` and `receiver` (the status in `pg_stat_wal_receiver`) are set on standbys.
    /// `lagBytes` is the distance from the replay position to the upstream's last reported write position.
    /// `lagMillis` is the age of the last replayed commit, or zero if all received WAL is replayed. `attached`
    /// lists `application_name:state` from `pg_stat_replication`. `replayBlockedBy` describes what is blocking WAL
    /// replay, or is null.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Replication(
            @Nullable NodeId upstream,
            @Nullable String receiver,
            @Nullable Long lagBytes,
            @Nullable Long lagMillis,
            List<String> attached,
            @Nullable String replayBlockedBy) {

        @JsonCreator
        public Replication {
            attached = attached == null ? List.of() : List.copyOf(attached);
        }

        public Replication(
                @Nullable NodeId upstream,
                @Nullable String receiver,
                @Nullable Long lagBytes,
                @Nullable Long lagMillis,
                List<String> attached) {
            this(upstream, receiver, lagBytes, lagMillis, attached, null);
        }
    }

    /// Returns the silence after which this agent is presumed gone: six missed heartbeats, but at least the default
    /// lease, because a shorter gap is more likely a Kafka delay. Skipping heartbeats does not extend it.
    public long timeoutMillis() {
        long interval = Math.clamp(beat.intervalMillis(), 0, Integer.MAX_VALUE);
        return servesAs(Role.STANDBY) && interval <= MAX_DOUBLED_INTERVAL_MILLIS
                ? MIN_TIMEOUT_MILLIS
                : Math.max(MIN_TIMEOUT_MILLIS, interval * MAX_MISSED);
    }

    public boolean releases(Term term) {
        return term.isAbove(Term.NONE) && standing.fenced().isAtLeast(term);
    }

    public boolean servesAs(Role role) {
        return server.state() == ServerState.RUNNING && server.role() == role;
    }
}

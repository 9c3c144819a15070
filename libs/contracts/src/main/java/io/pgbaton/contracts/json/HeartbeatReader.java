package io.pgbaton.contracts.json;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A fast parser for heartbeats, which make up nearly all Kafka traffic. It accepts only the exact format that
/// agents of this version write ([PlainJson]). Any other input falls back to [JsonCodec], which also reports
/// errors.
final class HeartbeatReader {

    private static final byte[] PREFIX = "{\"type\":\"heartbeat\"".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CLUSTER = PlainJson.name("cluster");
    private static final byte[] NODE = PlainJson.name("node");
    private static final byte[] BEAT = PlainJson.name("beat");
    private static final byte[] STANDING = PlainJson.name("standing");
    private static final byte[] SERVER = PlainJson.name("server");
    private static final byte[] SIGHT = PlainJson.name("sight");
    private static final byte[] BOOT = PlainJson.name("boot");
    private static final byte[] SEQUENCE = PlainJson.name("sequence");
    private static final byte[] INTERVAL_MILLIS = PlainJson.name("intervalMillis");
    private static final byte[] TERM = PlainJson.name("term");
    private static final byte[] PROMISED = PlainJson.name("promised");
    private static final byte[] FENCED = PlainJson.name("fenced");
    private static final byte[] VIEW = PlainJson.name("view");
    private static final byte[] STATE = PlainJson.name("state");
    private static final byte[] ROLE = PlainJson.name("role");
    private static final byte[] SYSTEM_ID = PlainJson.name("systemId");
    private static final byte[] WAL = PlainJson.name("wal");
    private static final byte[] REPLICATION = PlainJson.name("replication");
    private static final byte[] COPYING = PlainJson.name("copying");
    private static final byte[] UNANSWERED_MILLIS = PlainJson.name("unansweredMillis");
    private static final byte[] TIMELINE = PlainJson.name("timeline");
    private static final byte[] WRITTEN = PlainJson.name("written");
    private static final byte[] FLUSHED = PlainJson.name("flushed");
    private static final byte[] RECEIVED = PlainJson.name("received");
    private static final byte[] REPLAYED = PlainJson.name("replayed");
    private static final byte[] UPSTREAM = PlainJson.name("upstream");
    private static final byte[] RECEIVER = PlainJson.name("receiver");
    private static final byte[] LAG_BYTES = PlainJson.name("lagBytes");
    private static final byte[] LAG_MILLIS = PlainJson.name("lagMillis");
    private static final byte[] ATTACHED = PlainJson.name("attached");
    private static final byte[] REPLAY_BLOCKED_BY = PlainJson.name("replayBlockedBy");
    private static final byte[] COPIED_BYTES = PlainJson.name("copiedBytes");
    private static final byte[] TOTAL_BYTES = PlainJson.name("totalBytes");
    private static final byte[] BYTES_PER_SECOND = PlainJson.name("bytesPerSecond");
    private static final byte[] PRIMARY = PlainJson.name("primary");
    private static final byte[] ANSWERED_MILLIS_AGO = PlainJson.name("answeredMillisAgo");

    private final PlainJson json;
    /// The last LSN parsed. A caught-up standby reports the same LSN three times, and sharing the object saves
    /// memory.
    private @Nullable Lsn position;

    private HeartbeatReader(PlainJson json) {
        this.json = json;
    }

    static Optional<Heartbeat> read(byte[] record) {
        PlainJson json = new PlainJson(record);
        if (!json.beginsWith(PREFIX)) {
            return Optional.empty();
        }
        try {
            Heartbeat heartbeat = new HeartbeatReader(json).heartbeat();
            return json.isAtEnd() ? Optional.of(heartbeat) : Optional.empty();
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private Heartbeat heartbeat() {
        return json.close(new Heartbeat(
                new ClusterId(json.field(CLUSTER).text()),
                node(json.field(NODE)),
                beat(),
                standing(),
                server(),
                json.has(SIGHT) ? sight() : null));
    }

    private Heartbeat.Beat beat() {
        json.field(BEAT).open();
        return json.close(new Heartbeat.Beat(
                json.field(BOOT).text(),
                json.field(SEQUENCE).number(),
                json.field(INTERVAL_MILLIS).number()));
    }

    private Heartbeat.Standing standing() {
        json.field(STANDING).open();
        return json.close(new Heartbeat.Standing(
                new Term(json.field(TERM).number()),
                new Term(json.field(PROMISED).number()),
                new Term(json.field(FENCED).number()),
                json.field(VIEW).number()));
    }

    private Heartbeat.Server server() {
        json.field(SERVER).open();
        return json.close(new Heartbeat.Server(
                ServerState.valueOf(json.field(STATE).word()),
                json.has(ROLE) ? Role.valueOf(json.word()) : null,
                json.has(SYSTEM_ID) ? new SystemId(json.text()) : null,
                json.has(WAL) ? wal() : null,
                json.has(REPLICATION) ? replication() : null,
                json.has(COPYING) ? copying() : null,
                json.has(UNANSWERED_MILLIS) ? json.number() : null));
    }

    private Heartbeat.Wal wal() {
        json.open();
        return json.close(new Heartbeat.Wal(
                new Timeline(json.field(TIMELINE).number()),
                json.has(WRITTEN) ? position() : null,
                json.has(FLUSHED) ? position() : null,
                json.has(RECEIVED) ? position() : null,
                json.has(REPLAYED) ? position() : null));
    }

    private Heartbeat.Replication replication() {
        json.open();
        return json.close(new Heartbeat.Replication(
                json.has(UPSTREAM) ? node(json) : null,
                json.has(RECEIVER) ? json.word() : null,
                json.has(LAG_BYTES) ? json.number() : null,
                json.has(LAG_MILLIS) ? json.number() : null,
                json.has(ATTACHED) ? json.texts() : List.of(),
                json.has(REPLAY_BLOCKED_BY) ? json.text() : null));
    }

    private Copying copying() {
        json.open();
        return json.close(new Copying(
                json.field(COPIED_BYTES).number(),
                json.field(TOTAL_BYTES).number(),
                json.field(BYTES_PER_SECOND).number()));
    }

    private Heartbeat.Sight sight() {
        json.open();
        return json.close(
                new Heartbeat.Sight(node(json.field(PRIMARY)), json.has(ANSWERED_MILLIS_AGO) ? json.number() : null));
    }

    private static NodeId node(PlainJson value) {
        return new NodeId(Math.toIntExact(value.number()));
    }

    /// Equivalent to [Lsn#parse].
    private Lsn position() {
        json.expect('"');
        long high = json.hexadecimal('/');
        long bytes = high << 32 | json.hexadecimal('"');
        Lsn known = position;
        if (known == null || known.bytes() != bytes) {
            known = new Lsn(bytes);
            position = known;
        }
        return known;
    }
}

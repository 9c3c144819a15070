package io.pgbaton.contracts.json;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Parses the heartbeat of a healthy server exactly as agents write it. These are nine in ten Kafka records,
/// and with Jackson they take a third of the failover service's CPU time in `./bench fleet`. Any other input is
/// left to Jackson, so a new field only costs speed.
final class RoutineHeartbeatParser {

    private static final int MAX_DECIMAL_DIGITS = 18;
    private static final int MAX_HEX_DIGITS = 8;
    private static final byte[] START = "{\"type\":\"heartbeat\",\"cluster\":".getBytes(StandardCharsets.US_ASCII);

    private final byte[] json;
    private int at = START.length;
    private boolean matches = true;

    private RoutineHeartbeatParser(byte[] json) {
        this.json = json;
    }

    /// Returns empty, or the heartbeat that Jackson would read.
    static Optional<Heartbeat> parse(byte[] json) {
        if (Arrays.mismatch(json, START) != START.length) {
            return Optional.empty();
        }
        try {
            return new RoutineHeartbeatParser(json).heartbeat();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    private Optional<Heartbeat> heartbeat() {
        ClusterId cluster = new ClusterId(text());
        NodeId node = after(",\"node\":").node();
        Heartbeat.Beat beat = new Heartbeat.Beat(
                after(",\"beat\":{\"boot\":").text(),
                after(",\"sequence\":").number(),
                after(",\"intervalMillis\":").number());
        Heartbeat.Standing standing = new Heartbeat.Standing(
                new Term(after("},\"standing\":{\"term\":").number()),
                new Term(after(",\"promised\":").number()),
                new Term(after(",\"fenced\":").number()),
                after(",\"view\":").number());
        if (!skip("},\"server\":{\"state\":\"RUNNING\",\"role\":")) {
            return Optional.empty();
        }
        Heartbeat.Server server =
                skip("\"PRIMARY\"") ? server(Role.PRIMARY) : skip("\"STANDBY\"") ? server(Role.STANDBY) : null;
        return server != null && matches && skip("}}}") && at == json.length
                ? Optional.of(new Heartbeat(cluster, node, beat, standing, server))
                : Optional.empty();
    }

    private Heartbeat.Server server(Role role) {
        SystemId system = new SystemId(after(",\"systemId\":").text());
        Heartbeat.Wal wal = new Heartbeat.Wal(
                new Timeline(after(",\"wal\":{\"timeline\":").number()),
                lsn(",\"written\":\""),
                lsn(",\"flushed\":\""),
                lsn(",\"received\":\""),
                lsn(",\"replayed\":\""));
        after("},\"replication\":{");
        Heartbeat.Replication replication = new Heartbeat.Replication(
                field("\"upstream\":") ? node() : null,
                field("\"receiver\":\"streaming\"") ? "streaming" : null,
                field("\"lagBytes\":") ? number() : null,
                field("\"lagMillis\":") ? number() : null,
                field("\"attached\":[") ? texts() : List.of());
        return new Heartbeat.Server(ServerState.RUNNING, role, system, wal, replication);
    }

    private boolean skip(String literal) {
        int from = at;
        if (from + literal.length() > json.length) {
            return false;
        }
        for (int index = 0; index < literal.length(); index++) {
            if (json[from + index] != literal.charAt(index)) {
                return false;
            }
        }
        at += literal.length();
        return true;
    }

    private RoutineHeartbeatParser after(String literal) {
        matches &= skip(literal);
        return this;
    }

    /// Skips the start of an optional field that may be the first of its object.
    private boolean field(String start) {
        int from = at;
        boolean found = (json[at - 1] == '{' || skip(",")) && skip(start);
        at = found ? at : from;
        return found;
    }

    /// Reads a string of printable ASCII characters without escapes.
    private String text() {
        int from = after("\"").at;
        int end = from;
        while (json[end] >= ' ' && json[end] <= '~' && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        matches &= json[end] == '"';
        at = end + 1;
        return new String(json, from, end - from, StandardCharsets.ISO_8859_1);
    }

    private List<String> texts() {
        List<String> texts = new ArrayList<>();
        do {
            texts.add(text());
        } while (skip(","));
        after("]");
        return texts;
    }

    private NodeId node() {
        return new NodeId(Math.toIntExact(number()));
    }

    private long number() {
        int from = at;
        long value = 0;
        for (byte digit = json[at]; digit >= '0' && digit <= '9'; digit = json[++at]) {
            value = 10 * value + (digit - '0');
        }
        matches &= at == from + 1 || (at > from && at - from <= MAX_DECIMAL_DIGITS && json[from] != '0');
        return value;
    }

    private @Nullable Lsn lsn(String start) {
        return skip(start) ? new Lsn(hexUntil('/') << 32 | hexUntil('"')) : null;
    }

    private long hexUntil(char delimiter) {
        int from = at;
        int end = from;
        long value = 0;
        while (json[end] != delimiter) {
            value = value << 4 | HexFormat.fromHexDigit(json[end++]);
        }
        matches &= end > from && end - from <= MAX_HEX_DIGITS;
        at = end + 1;
        return value;
    }
}

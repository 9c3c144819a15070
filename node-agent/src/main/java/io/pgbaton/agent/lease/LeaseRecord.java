package io.pgbaton.agent.lease;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of the lease file (rules L6, L7), which the guard enforces and a restarted agent resumes from.
/// Deadlines are whole milliseconds of `CLOCK_BOOTTIME` in the boot identified by `boot`, or [LeaseClock#NEVER] for
/// a route that was never valid. The guard kills the server `killBefore` milliseconds before the latest deadline.
///
/// `extended` is the deadline of rules L8 and L9. The guard reads only `bus` and `peer`, so the file's `peer` is
/// the later of this record's `peer` and `extended`, and `full_peer` is this record's `peer`. `view` is the version
/// that the agent had adopted; a restarted agent never uses an older one (rule M1). `length` is the lease of the
/// cluster's policy, or zero for the configured one. `excused` are the standbys of rule L13.
public record LeaseRecord(
        String boot,
        Term term,
        long bus,
        long peer,
        long killBefore,
        String dataDirectory,
        long extended,
        long view,
        long length,
        Set<NodeId> excused) {

    public LeaseRecord {
        extended = extended > peer ? extended : LeaseClock.NEVER;
    }

    public LeaseRecord(String boot, Term term, long bus, long peer, long killBefore, String dataDirectory) {
        this(boot, term, bus, peer, killBefore, dataDirectory, LeaseClock.NEVER, 0, 0, Set.of());
    }

    public long until() {
        return Math.max(Math.max(bus, peer), extended);
    }

    /// Returns this record with the later deadlines of `other`, if that describes the same lease (rule L12).
    public LeaseRecord merged(LeaseRecord other) {
        return boot.equals(other.boot) && term.equals(other.term) && dataDirectory.equals(other.dataDirectory)
                ? new LeaseRecord(
                        boot,
                        term,
                        Math.max(bus, other.bus),
                        Math.max(peer, other.peer),
                        killBefore,
                        dataDirectory,
                        Math.max(extended, other.extended),
                        view,
                        length,
                        excused)
                : this;
    }

    /// Whether `next` should be written: a deadline moved by at least half a heartbeat interval, or another field
    /// changed.
    public boolean isStale(LeaseRecord next, LeaseRules rules) {
        boolean same = boot.equals(next.boot)
                && term.equals(next.term)
                && view == next.view
                && excused.equals(next.excused)
                && killBefore == next.killBefore
                && dataDirectory.equals(next.dataDirectory);
        long half = Math.max(1, rules.heartbeat() / 2);
        return !same || next.bus - bus >= half || next.peer - peer >= half || next.until() - until() >= half;
    }

    /// Formats the record as `name=value` lines.
    public String format() {
        return "boot=" + boot + "\nterm=" + term + "\nbus=" + bus + "\npeer=" + Math.max(peer, extended)
                + "\nkill_before=" + killBefore + "\ndata_directory=" + dataDirectory + "\n"
                + (extended > peer ? "full_peer=" + peer + "\n" : "")
                + (excused.isEmpty()
                        ? ""
                        : excused.stream().map(NodeId::toString).collect(Collectors.joining(",", "excused=", "\n")))
                + (length > 0 ? "length=" + length + "\n" : "")
                + (view > 0 ? "view=" + view + "\n" : "");
    }

    /// Parses a lease file. Returns empty for incomplete content, which proves no lease.
    public static Optional<LeaseRecord> parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        try {
            return Optional.of(new LeaseRecord(
                    required(values, "boot"),
                    new Term(Long.parseLong(required(values, "term"))),
                    Long.parseLong(required(values, "bus")),
                    Long.parseLong(values.getOrDefault("full_peer", required(values, "peer"))),
                    Long.parseLong(required(values, "kill_before")),
                    required(values, "data_directory"),
                    Long.parseLong(required(values, "peer")),
                    Long.parseLong(values.getOrDefault("view", "0")),
                    Long.parseLong(values.getOrDefault("length", "0")),
                    Optional.ofNullable(values.get("excused")).stream()
                            .flatMap(list -> Stream.of(list.split(",", -1)))
                            .map(id -> new NodeId(Integer.parseInt(id)))
                            .collect(Collectors.toSet())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String required(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null || value.isEmpty()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }
}

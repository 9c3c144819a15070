package io.pgbaton.agent.decide;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The changes to the data directory that no event has reported yet. `planned` is the WAL that the next rewind or
/// clone will discard; it moves to `discards` when that starts. `pendingClone` is the text of a `standby_clone`
/// event, or empty.
public record RejoinRecord(
        Rebuild rebuild, List<Discard> discards, @Nullable Discard planned, String pendingClone) {

    public static final RejoinRecord EMPTY = new RejoinRecord(Rebuild.NONE, List.of(), null, "");

    private static final String BYTES = "discarded_bytes";
    private static final String TRANSACTIONS = "discarded_transactions";

    public RejoinRecord {
        Objects.requireNonNull(rebuild);
        Objects.requireNonNull(pendingClone);
        discards = List.copyOf(discards);
    }

    public enum Method {
        NONE,
        REWIND,
        CLONE,
        /// The record of the rejoin could not be read.
        UNKNOWN
    }

    /// How the data directory was last rebuilt. `why` explains a clone; `reason` is its reason code, or empty.
    public record Rebuild(Method method, String why, String reason) {

        public static final Rebuild NONE = new Rebuild(Method.NONE, "", "");
        public static final Rebuild REWIND = new Rebuild(Method.REWIND, "", "");
        public static final Rebuild UNKNOWN = new Rebuild(Method.UNKNOWN, "", "");

        public Rebuild {
            Objects.requireNonNull(method);
            Objects.requireNonNull(why);
            Objects.requireNonNull(reason);
        }
    }

    /// The WAL that one rewind or clone discards, as `node_rejoin` event data. Unknown values are absent.
    public record Discard(Map<String, String> facts) {

        public static final Discard UNKNOWN = new Discard(Map.of());
        public static final Discard NOTHING = new Discard(Map.of(BYTES, "0"));

        public Discard {
            facts = Map.copyOf(facts);
            // Reject a damaged file when it is read, not when the event is built.
            Stream.of(BYTES, TRANSACTIONS)
                    .filter(facts::containsKey)
                    .map(facts::get)
                    .forEach(Long::parseLong);
        }

        private String details() {
            if (!facts.containsKey(BYTES)) {
                return "the amount of discarded WAL is unknown";
            }
            if (equals(NOTHING)) {
                return "its WAL had not diverged";
            }
            String count = facts.getOrDefault(TRANSACTIONS, "an unknown number of");
            return "discarded " + facts.get(BYTES) + " bytes of timeline " + facts.get("diverged_timeline") + " from "
                    + facts.get("diverged_at") + ", containing "
                    + count + (count.equals("1") ? " committed transaction" : " committed transactions")
                    + (facts.containsKey("discarded_kept_in")
                            ? "; the WAL is kept in " + facts.get("discarded_kept_in")
                            : "");
        }
    }

    /// A rebuild is known to have happened, but its details are lost.
    public static RejoinRecord withoutDetails(Rebuild rebuild) {
        return new RejoinRecord(rebuild, List.of(Discard.UNKNOWN), null, "");
    }

    public RejoinRecord planning(Discard discard) {
        return new RejoinRecord(rebuild, discards, discard, pendingClone);
    }

    /// The data directory is about to change, so the planned discard takes effect.
    public RejoinRecord started(Rebuild next) {
        List<Discard> all = new ArrayList<>(discards);
        if (all.isEmpty()) {
            all.add(planned == null ? Discard.UNKNOWN : planned);
        } else if (planned != null && !planned.equals(Discard.NOTHING)) {
            all.remove(Discard.NOTHING);
            all.add(planned);
        }
        return new RejoinRecord(next, all, null, pendingClone);
    }

    public RejoinRecord withPendingClone(String details) {
        return new RejoinRecord(rebuild, discards, planned, details);
    }

    /// Whether the data directory was rewound or cloned.
    public boolean wasRebuilt() {
        return rebuild.method() != Method.NONE;
    }

    /// The clause of the `node_rejoin` event that describes the rebuild.
    public String details() {
        String discarded = discards.stream().map(Discard::details).collect(Collectors.joining("; then "));
        return switch (rebuild.method()) {
            case NONE -> "no rewind was needed";
            case REWIND -> "rewound: " + discarded;
            case CLONE -> "cloned again: " + rebuild.why() + "; " + discarded;
            case UNKNOWN -> "possibly rewound or cloned (the record of the rejoin is unreadable): " + discarded;
        };
    }

    /// The data of the `node_rejoin` event. After several discards, positions are those of the first one and
    /// amounts are totals. A total is absent if any part of it is unknown.
    public Map<String, String> data() {
        Map<String, String> data = new HashMap<>();
        if (!discards.isEmpty()) {
            data.putAll(discards.getFirst().facts());
            putTotal(data, BYTES);
            putTotal(data, TRANSACTIONS);
        }
        if (rebuild.method() == Method.CLONE) {
            data.put("cloned", "true");
        }
        if (!rebuild.reason().isEmpty()) {
            data.put("reason", rebuild.reason());
        }
        return data;
    }

    private void putTotal(Map<String, String> data, String name) {
        long total = 0;
        for (Discard discard : discards) {
            String amount = discard.facts().get(name);
            if (amount == null) {
                data.remove(name);
                return;
            }
            total += Long.parseLong(amount);
        }
        data.put(name, Long.toString(total));
    }
}

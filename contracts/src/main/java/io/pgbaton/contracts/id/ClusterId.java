package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// The name of a replication cluster, and the Kafka key of every record about it.
public record ClusterId(@JsonValue String name) implements Comparable<ClusterId> {

    private static final int LONGEST = 63;

    /// The reserved name for records that concern no particular cluster.
    public static final ClusterId FLEET = new ClusterId("pgbaton-fleet");

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ClusterId {
        if (!isAllowed(name)) {
            throw new IllegalArgumentException("invalid cluster name \"" + name
                    + "\": use 1 to 63 characters from a-z, 0-9, _ and -, starting with a letter or digit");
        }
    }

    private static boolean isAllowed(String name) {
        for (int at = 0; at < name.length(); at++) {
            char letter = name.charAt(at);
            boolean first = (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9');
            if (!first && (at == 0 || (letter != '_' && letter != '-'))) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= LONGEST;
    }

    @Override
    public int compareTo(ClusterId other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// The name of a replication cluster, and the Kafka key of every record about it.
public record ClusterId(@JsonValue String name) implements Comparable<ClusterId> {

    private static final int MAX_LENGTH = 63;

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
        for (int index = 0; index < name.length(); index++) {
            char character = name.charAt(index);
            boolean alphanumeric = (character >= 'a' && character <= 'z') || (character >= '0' && character <= '9');
            if (!alphanumeric && (index == 0 || (character != '_' && character != '-'))) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= MAX_LENGTH;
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

package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// PostgreSQL's database system identifier: made by `initdb`, equal on all servers of one replication cluster.
/// A decimal string, since JSON numbers lose its last digits in many readers.
public record SystemId(@JsonValue String decimal) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public SystemId {
        if (!isDecimal(decimal)) {
            throw new IllegalArgumentException("\"" + decimal + "\" is not a database system identifier");
        }
    }

    /// Without a stream: it is in every heartbeat.
    private static boolean isDecimal(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < '0' || text.charAt(at) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    @Override
    public String toString() {
        return decimal;
    }
}

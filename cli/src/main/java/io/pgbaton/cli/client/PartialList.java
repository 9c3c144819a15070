package io.pgbaton.cli.client;

import java.util.List;

/// The records of a response, split into readable and unreadable ones so that one bad record does not hide the
/// rest.
public record PartialList<T>(List<T> all, List<Unreadable> unreadable) {

    public PartialList {
        all = List.copyOf(all);
        unreadable = List.copyOf(unreadable);
    }

    /// A record that could not be read. `cluster` is `?` if even the cluster name is unknown.
    public record Unreadable(String cluster, String reason) {

        public String line() {
            return cluster + ": " + reason;
        }
    }
}

package io.pgbaton.cli.client;

import java.util.List;

/// The records of a response, split into readable and unreadable ones so that one bad record does not hide the
/// rest.
public record PartialList<T>(List<T> all, List<Odd> odd) {

    public PartialList {
        all = List.copyOf(all);
        odd = List.copyOf(odd);
    }

    /// A record that could not be read. `cluster` is `?` if even the cluster name is unknown.
    public record Odd(String cluster, String why) {

        public String line() {
            return cluster + ": " + why;
        }
    }
}

package io.pgbaton.cli.cluster;

import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// Whether the host of node `from` can reach the server and the agent of node `to`. If no result is available,
/// `server` and `agent` are null and `why` gives the reason.
record ConnectivityResult(
        NodeId from,
        NodeId to,
        Mark status,
        Reach.@Nullable Way server,
        Reach.@Nullable Way agent,
        @Nullable String why) {

    /// repmgr's symbols and CSV codes, from best to worst.
    enum Mark {
        REACHED("*", 0),
        FAILED("x", -1),
        UNKNOWN("?", -2);

        private final String symbol;
        private final int number;

        Mark(String symbol, int number) {
            this.symbol = symbol;
            this.number = number;
        }

        String symbol() {
            return symbol;
        }

        int number() {
            return number;
        }
    }

    static ConnectivityResult unknown(NodeId from, NodeId to, String why) {
        return new ConnectivityResult(from, to, Mark.UNKNOWN, null, null, why);
    }

    /// Extracts the result for node `to`. A node is missing from the response if the agent's view does not contain
    /// it yet.
    static ConnectivityResult of(Reach reach, NodeId to) {
        return reach.targets().stream()
                .filter(target -> target.node().equals(to))
                .findFirst()
                .map(target -> new ConnectivityResult(
                        reach.from(),
                        to,
                        target.isWhole() ? Mark.REACHED : Mark.FAILED,
                        target.server(),
                        target.agent(),
                        null))
                .orElseGet(() -> unknown(
                        reach.from(),
                        to,
                        "the agent of node " + reach.from() + " does not know node " + to
                                + " because its view is out of date"));
    }

    ConnectivityResult better(ConnectivityResult other) {
        return other.status.compareTo(status) < 0 ? other : this;
    }
}

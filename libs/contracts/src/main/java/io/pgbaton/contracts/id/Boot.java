package io.pgbaton.contracts.id;

import java.util.Optional;

/// An agent's incarnation ID (rule D2), sent as `boot` in its reports: `installation/start/host`.
///
/// `installation` is generated once and stored in the state directory, so a restarted agent keeps it and an agent
/// with a copied configuration does not. `start` increases with each start of the agent. `host` changes with each
/// boot of the host, and differs on a cloned host.
public record Boot(String installation, long start, String host) {

    public String written() {
        return installation + "/" + start + "/" + host;
    }

    /// Parses an incarnation ID. Returns empty for older agents, whose `boot` is only a unique string per start.
    public static Optional<Boot> of(String boot) {
        String[] parts = boot.split("/", -1);
        if (parts.length != 3 || !parts[1].matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        return Optional.of(new Boot(parts[0], Long.parseLong(parts[1]), parts[2]));
    }

    /// Whether `later` can be a restart of `earlier` on the same host. Both then use the same state directory,
    /// whose lock proves that the earlier process has exited. Also true if either ID is in the older format.
    public static boolean mayFollow(String earlier, String later) {
        Optional<Boot> before = of(earlier);
        Optional<Boot> after = of(later);
        return before.isEmpty()
                || after.isEmpty()
                || (before.get().installation.equals(after.get().installation)
                        && before.get().host.equals(after.get().host));
    }
}

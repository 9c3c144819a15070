package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.text.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select clusters. All given criteria must match.
final class SelectorOptions {

    @Option(
            names = "--name",
            paramLabel = "PATTERN",
            description = "Select clusters by name, such as 'orders-*,billing', or '*' for all")
    private @Nullable String name;

    @Option(names = "--label", paramLabel = "NAME=VALUE", description = "Select clusters with this label (repeatable)")
    private List<String> labels = List.of();

    @Option(
            names = "--location",
            paramLabel = "NAME",
            description =
                    "Select clusters with a server at this location. Likewise, --host NAME selects by a server's host")
    private @Nullable String location;

    Optional<Place> place(Session session) {
        String host = session.host().orElse(null);
        return location == null && host == null
                ? Optional.empty()
                : Optional.of(CommandFailed.validated(() -> new Place(location, host)));
    }

    boolean isGiven(Session session) {
        return name != null
                || !labels.isEmpty()
                || place(session).isPresent()
                || session.explicitCluster().isPresent();
    }

    /// Without criteria, selects the cluster of the configuration file.
    FleetSelector orLocalCluster(Session session, @Nullable String argument) {
        return select(
                session,
                argument,
                () -> session.cluster()
                        .orElseThrow(() -> CommandFailed.badConfig(
                                "no cluster selected: use --cluster, --name, --label, --location or --host"))
                        .name());
    }

    /// Without criteria, selects every cluster.
    FleetSelector orAll(Session session) {
        return select(session, null, () -> "*");
    }

    private FleetSelector select(Session session, @Nullable String argument, Supplier<String> fallback) {
        Optional<ClusterId> cluster =
                argument == null ? session.explicitCluster() : Optional.of(session.clusterArgument(argument));
        if (cluster.isPresent() && name != null) {
            throw CommandFailed.badConfig("a cluster and --name cannot be used together");
        }
        if (labels.stream().anyMatch(String::isBlank)) {
            throw CommandFailed.badConfig("--label is empty: specify NAME=VALUE");
        }
        Place place = place(session).orElse(null);
        String pattern = cluster.map(ClusterId::name).orElse(name);
        return CommandFailed.validated(() -> new FleetSelector(
                pattern == null && labels.isEmpty() && place == null ? fallback.get() : pattern,
                Labels.parse(String.join(",", labels)),
                place));
    }
}

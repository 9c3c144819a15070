package io.pgbaton.cli.cluster;

import io.pgbaton.contracts.decision.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The Consul services of one cluster. Consul cannot distinguish a negative response from a missing one. Each
/// server is therefore registered as the primary several times, with checks at different agents, and stays in DNS
/// while any of these checks passes.
record ConsulServices(ClusterView view, Duration lease) {

    private static final int OTHER_AGENTS = 2;
    private static final List<String> PRIMARY_TAGS = List.of("primary", "master");

    /// Consul's shortest interval.
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    List<ConnectInfo.Service> of(RoutedNode server) {
        List<RoutedNode.Agent> others = view.members().stream()
                .filter(member -> !member.node().equals(server.id()))
                .flatMap(member -> RoutedNode.Agent.of(member).stream())
                .limit(OTHER_AGENTS)
                .toList();
        List<ConnectInfo.Service> services = new ArrayList<>();
        ConnectInfo.HttpCheck own = others.isEmpty()
                ? check(
                        server.agent().url("/primary"),
                        ConnectInfo.agentAbsence(lease).dividedBy(INTERVAL))
                : check(server.agent().url("/primary?interval=" + INTERVAL.toMillis()), null);
        services.add(service(server, "primary", PRIMARY_TAGS, own));
        for (RoutedNode.Agent other : others) {
            services.add(service(
                    server,
                    "primary-via-" + other.node(),
                    PRIMARY_TAGS,
                    check(other.url("/primary?of=" + server.id()), null)));
        }
        services.add(service(
                server, "replica", List.of("replica"), check(server.agent().url("/replica"), null)));
        return services;
    }

    private ConnectInfo.Service service(
            RoutedNode server, String suffix, List<String> tags, ConnectInfo.HttpCheck check) {
        return new ConnectInfo.Service(
                view.cluster() + "-" + server.name() + "-" + suffix,
                view.cluster().name().replace('_', '-'),
                tags,
                server.host(),
                server.port(),
                check);
    }

    private static ConnectInfo.HttpCheck check(String url, @Nullable Long toleratedFailures) {
        return new ConnectInfo.HttpCheck(url, INTERVAL.toSeconds() + "s", "2s", toleratedFailures);
    }
}

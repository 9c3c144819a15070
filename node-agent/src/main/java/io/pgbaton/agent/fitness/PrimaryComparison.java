package io.pgbaton.agent.fitness;

import io.pgbaton.agent.access.AdmittedClients;
import io.pgbaton.agent.access.ManagedAccess;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.PeerQuery;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Compares this server with the primary. After a failover to this server, the clients that it rejects stay reported
/// until its rules change.
record PrimaryComparison(ServerContext server, PeerHttp peers, ClusterView view) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final String FIX = "add the line and reload the server, or use `pgbaton cluster hba apply`";

    /// The last result for the rules in `clients`.
    record Rejections(AdmittedClients clients, List<Defect> defects) {}

    List<Defect> run(ServerTraits own, ServerSettings settings, InstalledFiles installed) throws IOException {
        Path file = server.state().path().resolve("rejected-clients");
        ClusterView.Member primary = view.primary().flatMap(view::member).orElseThrow();
        if (primary.node().equals(server.config().node().id())) {
            return view.policy()
                                    .failedOver()
                                    .filter(last -> last.term().equals(view.term()))
                                    .isPresent()
                            && Files.exists(file)
                            && JsonCodec.read(Files.readAllBytes(file), Rejections.class)
                                    instanceof JsonCodec.Known<Rejections>(Rejections last)
                            && last.clients().equals(own.clients())
                    ? last.defects()
                    : List.of();
        }
        ServerTraits traits;
        try {
            traits = peers.exchange(
                    primary,
                    PeerQuery.TRAITS,
                    new PeerQuery(UUID.randomUUID().toString(), List.of()),
                    ServerTraits.class,
                    TIMEOUT);
        } catch (PeerHttp.UnsupportedRequestException _) {
            // The finding agent_versions_differ covers an unfinished upgrade.
            return List.of();
        } catch (IOException e) {
            throw new IOException(
                    "the agent of " + primary.profile().name() + " is unavailable: " + PeerHttp.describe(e), e);
        }
        List<Defect> rejections = rejections(own.clients(), traits.clients(), primary);
        if (rejections.isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            Files.write(file, JsonCodec.write(new Rejections(own.clients(), rejections)));
        }
        return Stream.concat(rejections.stream(), traits.differencesOf(own, settings, installed, view).stream())
                .toList();
    }

    private List<Defect> rejections(AdmittedClients own, AdmittedClients reference, ClusterView.Member primary) {
        List<String> rules = own.missingRules(
                reference,
                ManagedAccess.rolesOf(server.config(), view),
                () -> Stream.concat(Stream.of(server.config().node().conninfo()), MemberAddress.of(primary).stream())
                        .flatMap(PrimaryComparison::addresses)
                        .toList());
        return Stream.concat(
                        rejection("hba", rules, primary), rejection("ident", own.missingMappings(reference), primary))
                .toList();
    }

    private static Stream<Defect> rejection(String file, List<String> lines, ClusterView.Member primary) {
        return lines.stream()
                .limit(1)
                .map(line -> Defect.of(
                        file,
                        Impact.CLIENTS,
                        "rejects clients that pg_" + file + ".conf on "
                                + primary.profile().name() + " admits with \"" + line + "\""
                                + (lines.size() > 1 ? " and " + (lines.size() - 1) + " more" : ""),
                        FIX));
    }

    /// A rule for a loopback address is for local clients, and not for the nodes.
    private static Stream<InetAddress> addresses(Conninfo node) {
        try {
            return Stream.of(InetAddress.getAllByName(node.host())).filter(address -> !address.isLoopbackAddress());
        } catch (UnknownHostException _) {
            return Stream.empty();
        }
    }
}

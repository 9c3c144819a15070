package io.pgbaton.agent.fitness;

import io.pgbaton.agent.access.AccessFiles;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs all checks of a running server. A group of checks that fails keeps its last result, and is reported as unknown.
final class ServerInspector {

    private static final int MAX_DEFECTS = 16;
    private static final Duration ARCHIVER_SLOW = Duration.ofSeconds(3);

    private final ServerContext server;
    private final KeptSession session;
    private final PeerHttp peers;
    private final StartChecks start;
    private final DatabaseChecks databases;
    private final LoginChecks logins;
    private final SenderChecks senders;
    private final Map<String, List<Defect>> results = new LinkedHashMap<>();
    private final List<Defect> unknown = new ArrayList<>();
    private Map<String, Long> nextLimits = Map.of();
    private Duration archiverIdle = Duration.ZERO;
    private Instant loaded = Instant.EPOCH;

    private interface Checks {
        List<Defect> run() throws SQLException, IOException;
    }

    ServerInspector(ServerContext server, KeptSession session, PeerHttp peers) {
        this.server = server;
        this.session = session;
        this.peers = peers;
        this.start = new StartChecks(server);
        this.databases = new DatabaseChecks(server, session);
        this.logins = new LoginChecks(server);
        this.senders = new SenderChecks(server, session);
    }

    /// A `thorough` inspection includes the logins that rarely change their result.
    Fitness inspect(ClusterView view, boolean thorough) {
        unknown.clear();
        check("settings", () -> {
            inspect(
                    view,
                    session.query(connection ->
                            ServerSettings.read(connection, server.directory().path())),
                    thorough);
            return List.of();
        });
        Map<String, Defect> distinct = new LinkedHashMap<>();
        Stream.concat(results.values().stream().flatMap(List::stream), unknown.stream())
                .sorted(Comparator.comparing(Defect::impact).reversed())
                .forEach(defect -> distinct.putIfAbsent(defect.check() + " " + defect.peer(), defect));
        return new Fitness(distinct.values().stream().limit(MAX_DEFECTS).toList(), nextLimits, List.of());
    }

    /// Whether the next inspection may find the archiver stalled, or a WAL sender foreign.
    boolean hasSuspicion() {
        return archiverIdle.compareTo(ARCHIVER_SLOW) > 0 || senders.hasSuspects();
    }

    private void inspect(ClusterView view, ServerSettings settings, boolean requested) {
        boolean thorough = requested
                || !settings.loaded().equals(loaded)
                || results.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(defect -> defect.check().endsWith("_login"));
        loaded = settings.loaded();
        nextLimits = Fitness.LIMITS.stream()
                .filter(name -> settings.next(name).matches("\\d{1,9}")
                        && !settings.next(name).equals(settings.reloaded(name)))
                .collect(Collectors.toMap(name -> name, name -> Long.valueOf(settings.next(name))));
        InstalledFiles installed = InstalledFiles.of(server, settings);
        AccessFiles access = AccessFiles.of(settings);
        ResourceChecks resources = new ResourceChecks(server, settings);
        CommandChecks commands = new CommandChecks(server, settings, installed);
        boolean primary = view.isPrimary(server.config().node().id());
        // A node with priority 0 is never promoted, so it may differ from the primary.
        boolean candidate = primary || server.config().node().election().priority() > 0;
        check("programs", () -> start.ofHost(settings, installed));
        check("configuration files", () -> start.ofFiles(settings, access));
        check("storage", resources::ofStorage);
        check("certificates", () -> resources.ofCertificates(Instant.now()));
        check(
                "roles",
                () -> primary ? session.query(connection -> logins.ofRoles(connection, Instant.now())) : List.of());
        check("replication clients", () -> senders.run(view));
        check("own login", () -> thorough ? logins.ofOwnServer() : List.of());
        check(
                "peers",
                () -> primary || server.observer().last().streams() ? logins.ofPeers(view, thorough) : List.of());
        check("commands", () -> candidate ? commands.ofCommands() : List.of());
        check("archiver", () -> {
            archiverIdle = session.query(commands::archiverIdleTime);
            return CommandChecks.ofArchiver(archiverIdle);
        });
        check("databases", () -> candidate ? databases.run(installed, requested) : List.of());
        check(
                "differences from the primary",
                () -> candidate
                        ? new PrimaryComparison(server, peers, view)
                                .run(
                                        session.query(connection -> ServerTraits.read(connection, settings, access)),
                                        settings,
                                        installed)
                        : List.of());
    }

    private void check(String subject, Checks checks) {
        try {
            results.put(subject, checks.run());
        } catch (SQLException | IOException | RuntimeException e) {
            unknown.add(FailedCheck.of(subject, ServerContext.oneLine(e)));
        }
    }
}

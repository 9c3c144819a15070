package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.migration.assess.PatroniPolicy;
import io.pgbaton.agent.migration.assess.PatroniRules;
import io.pgbaton.agent.migration.assess.PatroniTranslator;
import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.agent.patroni.PatroniProcess;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Inspects a node that Patroni manages. Without a running Patroni, it judges only the settings and connects nowhere.
final class PatroniSurveyor {

    /// A clone would inherit these from its source's `postgresql.conf`.
    private static final List<String> NODE_SETTINGS =
            List.of("config_file", "hba_file", "ident_file", "listen_addresses", "port");

    private final Path file;
    private final Optional<PatroniProcess> process;
    private final Optional<Path> data;
    private final PatroniConfig config;
    private final Sessions sessions = new Sessions(Optional.empty());
    private final List<Finding> findings = new ArrayList<>();

    PatroniSurveyor(Path file) {
        this.file = file;
        this.process = PatroniProcess.all()
                .filter(each -> each.reads(file))
                .findFirst()
                .or(() -> PatroniConfig.local(Optional.of(file), System.getenv())
                        .get("postgresql.data_dir")
                        .map(Path::of)
                        .flatMap(PatroniProcess::managing));
        PatroniConfig local = process.map(each -> PatroniConfig.local(each.source(), each.environment()))
                .orElseGet(() -> PatroniConfig.local(Optional.of(file), System.getenv()));
        this.data = local.get("postgresql.data_dir")
                .map(process.map(PatroniProcess::directory).orElse(Path.of("").toAbsolutePath())::resolve)
                .map(Path::normalize);
        Optional<PatroniConfig> dynamic = data.flatMap(PatroniConfig::dynamic);
        if (dynamic.isEmpty()) {
            findings.add(PatroniRules.must(
                    PatroniConfig.DYNAMIC,
                    "not found in postgresql.data_dir",
                    "this report uses bootstrap.dcs instead, which may be outdated",
                    "run this command on the node's host, as root or as the owner of the data directory"));
        }
        this.config = local.over(dynamic.orElseGet(() -> local.section("bootstrap.dcs")));
    }

    /// Returns the data directory and the lines of the agent's password file.
    String login() {
        return data.map(Path::toString).orElse("") + "\n"
                + Stream.of("superuser", "replication")
                        .map(this::loginOf)
                        .flatMap(login -> login
                                .get("password")
                                .or(() -> sessions.passwordsFor(login).findFirst())
                                .map(password -> "*:*:*:" + escaped(login.user()) + ":" + escaped(password))
                                .stream())
                        .collect(Collectors.joining("\n"));
    }

    private static String escaped(String field) {
        return field.replaceAll("[:\\\\]", "\\\\$0");
    }

    private Conninfo loginOf(String role) {
        PatroniConfig login = config.section("postgresql.authentication." + role);
        return PatroniTranslator.conninfo(config)
                .with("user", login.get("username").orElse("postgres"))
                .with("password", login.get("password").orElse(""));
    }

    Survey survey() {
        Map<String, Conninfo> members = Map.of();
        int version = 4;
        try {
            PatroniInstallation patroni = new PatroniInstallation(
                    process.orElseThrow(() -> new IOException("Patroni is not running with this configuration")));
            members = patroni.members(config.get("scope").orElse(""));
            version = patroni.version();
            if (!members.containsKey(PatroniTranslator.nodeName(config))) {
                throw new IOException("this node is not listed");
            }
        } catch (IOException e) {
            findings.add(PatroniRules.must(
                    "Patroni's members",
                    "unknown",
                    String.valueOf(e.getMessage()),
                    "start Patroni, and check that patronictl -c " + file
                            + " list works; if agent.conf is already written, continue with --finish"));
        }
        PatroniServers servers = new PatroniServers(members, sessions, loginOf("superuser"), loginOf("replication"));
        findings.addAll(servers.findings);
        findings.addAll(new PatroniRules(config, members.keySet()).ofSettings());
        PatroniTranslator.Running running =
                new PatroniTranslator.Running(data.orElse(Path.of("")), members, Optional.empty(), List.of(), version);
        PatroniTranslator translator = new PatroniTranslator(config, running);
        NodeId self = translator.node();
        if (data.isPresent()
                && servers.nodes.stream().anyMatch(node -> node.id().equals(self) && node.found() != null)) {
            translator = new PatroniTranslator(config, inspectServer(running, translator, servers));
        }
        findings.sort(Comparator.comparing(Finding::level));
        return new Survey(
                self,
                servers.nodes,
                findings,
                new Survey.Translation(translator.settings(), List.of()),
                new Survey.Patroni(
                        config.get("scope").orElse("").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "-"),
                        httpListen(),
                        new PatroniPolicy(config, members.keySet()).values(servers.idleSlots),
                        translator.verdicts()));
    }

    /// Several Patronis on one host usually have consecutive ports from 8008, and each agent needs two.
    private String httpListen() {
        int api = config.get("restapi.listen")
                .flatMap(address -> Conninfo.ofEndpoint("host" + address.replaceFirst(".*:", ":")))
                .map(Conninfo::port)
                .orElse(8008);
        return PatroniTranslator.conninfo(config)
                .with("port", Integer.toString(8108 + 2 * Math.floorMod(api - 8008, 100)))
                .endpoint();
    }

    private PatroniTranslator.Running inspectServer(
            PatroniTranslator.Running known, PatroniTranslator translator, PatroniServers servers) {
        RepmgrFile conf = new RepmgrFile(
                file,
                translator.settings().stream().collect(Collectors.toMap(Survey.Setting::name, Survey.Setting::value)));
        AdoptionFacts.StartCommand start = Surveyor.startCommand(conf);
        try (Connection connection = sessions.openReader(loginOf("superuser"), PatroniServers.TIMEOUT)) {
            ServerSettings settings = ServerSettings.read(connection, known.data());
            AdoptionFacts facts = new AdoptionFacts(
                    conf,
                    servers.nodes.stream()
                            .map(node -> new AdoptionFacts.Node(node, "", 0, "", null))
                            .toList(),
                    ServerQuery.run(connection, start),
                    new AdoptionFacts.Access(conf.conninfo().user(), true, Set.of(), false, null, null));
            findings.addAll(new PatroniRules(config, known.members().keySet())
                    .ofServer(
                            facts,
                            settings.maskedByPatroni(),
                            Jdbc.column(connection, "SELECT slot_name FROM pg_catalog.pg_replication_slots")
                                    .size()));
            findings.addAll(new PatroniInstallation(process.orElseThrow())
                    .findings(ServerSettings.elements(settings.reloaded("unix_socket_directories") + ","
                            + settings.reloaded("stats_temp_directory"))));
            return new PatroniTranslator.Running(
                    known.data(),
                    known.members(),
                    Optional.ofNullable(Path.of(start.program()).getParent()).map(Path::toString),
                    NODE_SETTINGS.stream()
                            .flatMap(name -> Stream.of("-c", name + "=" + settings.reloaded(name)))
                            .toList(),
                    known.version());
        } catch (SQLException e) {
            throw new AgentConfigException("Failed to query the local server: " + Surveyor.oneLine(e));
        }
    }
}

package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.migration.assess.PatroniPolicy;
import io.pgbaton.agent.migration.assess.PatroniRules;
import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Logs in to every server of a Patroni cluster as the agents and the standbys will.
final class PatroniServers {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String STATUS = """
        SELECT pg_catalog.pg_is_in_recovery(), pg_catalog.pg_postmaster_start_time()::text,
               EXISTS (SELECT FROM pg_catalog.pg_stat_wal_receiver),
               EXISTS (SELECT FROM pg_catalog.pg_stat_activity WHERE application_name ~ '^Patroni( heartbeat| restapi)?$')
        """;

    private static final String IDLE_SLOTS = """
        SELECT slot_name FROM pg_catalog.pg_replication_slots
        WHERE slot_type = 'physical' AND NOT active AND pg_catalog.pg_is_in_recovery()
        """;

    final Set<String> idleSlots = new HashSet<>();
    final List<Survey.Registered> nodes = new ArrayList<>();
    final List<Finding> findings = new ArrayList<>();
    private final List<String> withPatroni = new ArrayList<>();

    /// The logins may contain passwords.
    PatroniServers(Map<String, Conninfo> members, Sessions sessions, Conninfo agent, Conninfo streaming) {
        members.forEach((name, address) -> {
            Survey.Found found = null;
            Conninfo login = at(agent, address);
            try (Connection connection = sessions.open(login, TIMEOUT)) {
                found = inspect(name, connection);
                idleSlots.addAll(Jdbc.column(connection, IDLE_SLOTS));
                login = at(streaming, address);
                sessions.openReplication(login, TIMEOUT).close();
            } catch (SQLException e) {
                findings.add(
                        PatroniRules.must(
                                "login of " + login.user() + " on " + name,
                                "failed",
                                Surveyor.oneLine(e),
                                "start the server, give the role a SCRAM password, put that in postgresql.authentication, and admit the role from every node in postgresql.pg_hba"));
            }
            nodes.add(new Survey.Registered(
                    new NodeId(nodes.size() + 1),
                    name,
                    found == null ? Survey.Kind.STANDBY : found.as(),
                    true,
                    null,
                    address.host(),
                    found));
        });
        long primaries = nodes.stream()
                .filter(node -> node.type() == Survey.Kind.PRIMARY)
                .count();
        if (findings.isEmpty() && !members.isEmpty() && primaries != 1) {
            findings.add(PatroniRules.must(
                    "primaries",
                    Long.toString(primaries),
                    "exactly one server must accept writes",
                    "repair the cluster with Patroni first"));
        }
    }

    private static Conninfo at(Conninfo login, Conninfo address) {
        return login.with("host", address.host()).with("port", Integer.toString(address.port()));
    }

    private Survey.Found inspect(String name, Connection connection) throws SQLException {
        return Jdbc.row(connection, STATUS, row -> {
            if (row.getBoolean(1) && !row.getBoolean(3)) {
                findings.add(PatroniRules.must(
                        name, "not streaming", "the agent might rewind or clone it", "repair it with Patroni first"));
            }
            if (row.getBoolean(4)) {
                withPatroni.add(name);
            }
            return new Survey.Found(
                    row.getBoolean(1) ? Survey.Kind.STANDBY : Survey.Kind.PRIMARY,
                    row.getString(2),
                    new Survey.Daemon(null, false));
        });
    }

    /// Surveys the cluster from agent.conf, because Patroni's environment is gone once it has stopped.
    static Survey beforeRegistration(AgentConfig config) {
        Map<String, Conninfo> members = config.server().patroniMembers();
        Conninfo login = config.node().login();
        Path data = config.server().dataDirectory();
        PatroniServers servers = new PatroniServers(
                members,
                Sessions.of(config),
                login,
                login.with("user", config.server().replication().user()));
        if (!servers.withPatroni.isEmpty()) {
            servers.findings.add(PatroniRules.must(
                    "Patroni",
                    "running on " + String.join(", ", servers.withPatroni),
                    "only one failover manager may run; stop the paused Patroni on every node",
                    "systemctl disable --now patroni"));
        }
        PatroniConfig dynamic = PatroniConfig.dynamic(data)
                .orElseThrow(() -> new AgentConfigException(
                        data.resolve(PatroniConfig.DYNAMIC) + " is missing: run this command on another node"));
        return new Survey(
                config.node().id(),
                servers.nodes,
                servers.findings,
                new Survey.Translation(List.of(), List.of()),
                new Survey.Patroni(
                        config.node().cluster().name(),
                        config.local().http().toString(),
                        new PatroniPolicy(dynamic, members.keySet()).values(servers.idleSlots),
                        List.of()));
    }
}

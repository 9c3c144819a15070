package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.ExternalFilesQuery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Connects a server that `pgbaton join` has set up with its operating system. Nothing here restarts the server, so
/// the package applies it at every upgrade.
public record HostIntegration(ServerLayout server) {

    public static Optional<HostIntegration> ofThisHost() {
        return JoiningNode.STORED
                .read()
                .filter(_ -> Files.exists(JoiningNode.AGENT_CONF))
                .flatMap(node -> current(node.server(), AgentConf.read(JoiningNode.AGENT_CONF)))
                .map(HostIntegration::new);
    }

    /// A major upgrade changes the paths in `agent.conf`, but not those that `join` has stored.
    private static Optional<ServerLayout> current(ServerLayout joined, AgentConf conf) {
        String bindir = conf.setting("pg_bindir").orElse(joined.postgres().bindir());
        return conf.setting("data_directory")
                .map(data -> data.equals(joined.dataDirectory())
                                && bindir.equals(joined.postgres().bindir())
                        ? joined
                        : ServerLayout.find(Path.of(data), Path.of(bindir)));
    }

    void repair() {
        extendUnits();
        if (server.debianName() != null) {
            // A file without the comment is the administrator's.
            HostCommand.of(
                            "sed",
                            "-i",
                            "/^# pgbaton-agent starts/{n;s/^manual$/disabled/}",
                            server.configFile().resolveSibling("start.conf"))
                    .as(ServerLayout.USER)
                    .attempt();
        }
        if (server.debianName() != null
                && HostCommand.of("stat", "-c", "%a", server.configFile()).run().equals("600")) {
            // Debian's client wrapper reads this file as the calling user.
            HostCommand.of("chmod", "644", server.configFile())
                    .as(ServerLayout.USER)
                    .run();
        }
        if (server.runs() && server.sql("SELECT pg_is_in_recovery();").equals("f")) {
            restrictRole();
        }
    }

    void extendUnits() {
        LocalInstallation.extend(
                "pgbaton-agent.service",
                "[Unit]\n"
                        + volumes()
                                .map(path -> "RequiresMountsFor=" + quoted(path) + "\n")
                                .collect(Collectors.joining()));
        if (server.debianName() != null) {
            LocalInstallation.extend("postgresql.service", """
                    [Service]
                    ExecReload=/bin/sh -c '[ ! -e "$$1/postmaster.pid" ] || runuser -u postgres -- "$$0/pg_ctl" reload -D "$$1"' %s %s
                    """.formatted(
                            quoted(server.postgres().bindir()), quoted(server.dataDirectory())));
        }
    }

    private Stream<String> volumes() {
        return Stream.concat(
                        Stream.of(server.dataDirectory()),
                        HostCommand.of(
                                        "realpath",
                                        "-m",
                                        server.data(),
                                        server.data().resolve("pg_wal"))
                                .with(HostFiles.list(server.data().resolve("pg_tblspc"))
                                        .toArray())
                                .run()
                                .lines())
                .filter(path -> path.startsWith("/"))
                .distinct();
    }

    private static String quoted(String path) {
        return '"' + path.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
    }

    /// Leaves the agents' role no way to read a private key on another node. Runs on the primary.
    void restrictRole() {
        if (!server.postgres().hasGrantableAdministration()) {
            return;
        }
        server.sql("""
                SET synchronous_commit = local;
                BEGIN READ WRITE;
                CREATE SCHEMA IF NOT EXISTS pgbaton_agent;
                ALTER SCHEMA pgbaton_agent OWNER TO CURRENT_USER;
                DROP FUNCTION IF EXISTS %1$s;
                CREATE FUNCTION %1$s RETURNS TABLE (parameter text, path text, content bytea)
                    LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$ %2$s $body$;
                REVOKE ALL ON FUNCTION %1$s FROM PUBLIC;
                GRANT USAGE ON SCHEMA pgbaton_agent TO pgbaton;
                GRANT EXECUTE ON FUNCTION %1$s TO pgbaton;
                REVOKE pg_read_server_files FROM pgbaton;
                REVOKE ALTER SYSTEM ON PARAMETER restore_command FROM pgbaton;
                COMMIT;
                """.formatted(ExternalFilesQuery.FUNCTION, ExternalFilesQuery.SQL));
    }

    public boolean roleCanReadKeys() {
        return server.postgres().hasGrantableAdministration()
                && server.runs()
                && server.sql(
                                "SELECT pg_has_role('pgbaton', 'pg_read_server_files', 'USAGE') OR has_parameter_privilege('pgbaton', 'restore_command', 'ALTER SYSTEM');")
                        .equals("t");
    }

    /// Whether the postmaster is still in the distribution's unit, which a package upgrade stops.
    public boolean runsInOtherUnit() {
        return server.postmaster()
                .map(pid -> HostCommand.of("grep", "-Eq", "/postgresql[^/]*[.]service", "/proc/" + pid + "/cgroup")
                        .attempt()
                        .succeeded())
                .orElse(false);
    }
}

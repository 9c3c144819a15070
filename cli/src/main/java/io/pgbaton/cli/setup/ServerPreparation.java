package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.member.AgentRoles;
import io.pgbaton.cli.member.RoleScript;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.security.PostgresTls;
import io.pgbaton.contracts.id.PostgresVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prepares the local PostgreSQL server for its agent.
record ServerPreparation(ServerLayout server) {

    static final String HBA_MARKER = "# Added by pgbaton join";
    private static final PostgresTls TLS = new PostgresTls(JoiningNode.CREDENTIALS, List.of(JoiningNode.ROLE));

    /// Runs as the file's owner, and keeps its encoding and mode.
    private static final String PREPEND = """
            file=$(readlink -f "$1")
            grep -qxF "$2" "$file" && exit
            cp -p "$file" "$file.new"
            cat - "$file" >"$file.new"
            sync "$file.new"
            mv "$file.new" "$file"
            """;

    void configurePrimary(String password) {
        ServerInspection found = ServerInspection.of(server);
        HostCommand.of("sh", "-ec", PREPEND, "sh", found.setting("hba_file"), HBA_MARKER)
                .as(ServerLayout.USER)
                .reading(HBA_MARKER + "\n" + String.join("\n", TLS.hba()) + "\n\n")
                .run();
        Path inData = server.data().resolve("postgresql.conf");
        if (!Files.exists(inData)) {
            HostCommand.of("tee", inData)
                    .as(ServerLayout.USER)
                    .reading("# pg_rewind reads this file to recover a crashed server.\ninclude '" + server.configFile()
                            + "'\n")
                    .run();
        }
        server.sql(roleScript() + "ALTER ROLE pgbaton PASSWORD '" + RolePasswords.verifier(password) + "';\n"
                + Stream.of(found.restartChanges(), found.reloadChanges(), TLS.settings())
                        .flatMap(List::stream)
                        .map(change -> "ALTER SYSTEM SET " + change + ";\n")
                        .collect(Collectors.joining())
                + "SELECT pg_reload_conf();\n");
    }

    private String roleScript() {
        if (!new PostgresVersion(server.postgres().major()).has(PostgresVersion.Feature.GRANTABLE_ADMINISTRATION)) {
            return """
                    SELECT 'CREATE ROLE pgbaton' WHERE to_regrole('pgbaton') IS NULL \\gexec
                    ALTER ROLE pgbaton LOGIN REPLICATION SUPERUSER;
                    """;
        }
        // On Debian, a standby copies the configuration files through this role.
        return new RoleScript(new AgentRoles(
                                JoiningNode.ROLE, JoiningNode.ROLE, "postgres", Integer.toString(server.port())))
                        .sql()
                + (server.debianName() == null ? "" : "GRANT pg_read_server_files TO pgbaton;\n");
    }

    Path replacedData() {
        return Path.of(server.dataDirectory() + ".before-pgbaton");
    }

    /// Makes room for a clone. Nothing is deleted.
    void emptyForStandby() {
        if (server.runs()) {
            throw CommandFailed.badConfig("the server in " + server.data() + " was started again: stop it");
        }
        if (server.debianName() != null && !Files.exists(server.configFile())) {
            server.create();
        }
        server.disableAutostart();
        if (server.exists()) {

            HostCommand.of("mv", "-T", "--backup=numbered", server.data(), replacedData())
                    .run();
        }
        server.createDirectories();
    }
}

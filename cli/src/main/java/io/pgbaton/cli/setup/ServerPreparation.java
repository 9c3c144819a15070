package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.security.PostgresTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prepares the local PostgreSQL server for its agent.
public record ServerPreparation(ServerLayout server) {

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

    public static void prependRules(String file, String owner, List<String> rules) {
        HostCommand.of("sh", "-ec", PREPEND, "sh", file, HBA_MARKER)
                .as(owner)
                .reading(HBA_MARKER + "\n" + String.join("\n", rules) + "\n\n")
                .run();
    }

    public static String alterSystem(Stream<String> assignments) {
        return assignments.map(change -> "ALTER SYSTEM SET " + change + ";\n").collect(Collectors.joining());
    }

    /// A standby receives the role from its primary. With `ownTls`, the server's TLS settings are kept, so it cannot
    /// verify the fleet's client certificates.
    void configure(String password, boolean ownTls) {
        ServerInspection found = ServerInspection.of(server);
        server.removeLostAndFound();
        prependRules(
                found.setting("hba_file"),
                ServerLayout.USER,
                TLS.hba().stream()
                        .map(rule -> ownTls ? rule.replace(" clientcert=verify-ca", "") : rule)
                        .toList());
        Path inData = server.data().resolve("postgresql.conf");
        if (!Files.exists(inData)) {
            HostCommand.of("tee", inData)
                    .as(ServerLayout.USER)
                    .reading("# pg_rewind reads this file to recover a crashed server.\ninclude '" + server.configFile()
                            + "'\n")
                    .run();
        }
        if (!found.standby()) {
            server.sql(server.postgres().agentRole(JoiningNode.ROLE, password, server.port()));
            new HostIntegration(server).restrictRole();
        }
        server.sql(alterSystem(Stream.of(
                                found.restartChanges(),
                                found.reloadChanges(),
                                ownTls ? List.<String>of() : TLS.settings())
                        .flatMap(List::stream))
                + "SELECT pg_reload_conf();\n");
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
        if (server.exists()
                && (Files.isSymbolicLink(server.data())
                        || HostCommand.of("mountpoint", "-q", server.data())
                                .attempt()
                                .succeeded())) {
            HostCommand.of("install", "-d", "-m", "700", "-o", ServerLayout.USER, replacedData())
                    .run();
            HostCommand.of("mv", "--backup=numbered", "-t", replacedData())
                    .with(server.contents().toArray())
                    .run();
        } else if (server.exists()) {

            HostCommand.of("mv", "-T", "--backup=numbered", server.data(), replacedData())
                    .run();
        }
        server.createDirectories();
    }
}

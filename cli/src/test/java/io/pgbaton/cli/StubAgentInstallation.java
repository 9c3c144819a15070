package io.pgbaton.cli;

import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An installation in `directory` whose stub agent prints a recorded survey instead of querying PostgreSQL.
record StubAgentInstallation(Path directory) {

    static final Survey.Daemon RUNNING = new Survey.Daemon(4711, false);
    static final Survey.Daemon STOPPED = new Survey.Daemon(null, false);

    static StubAgentInstallation installed(Path directory) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("home/bin"));
        Path program = bin.resolve("pgbaton-agent");
        Files.writeString(program, """
                #!/bin/sh
                here=$(dirname "$0")
                [ "$1" != --survey ] || exec cat "$here/survey.json"
                [ ! -e "$here/refusal" ] || { cat "$here/refusal" >&2; exit 1; }
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("repmgr.conf"), "node_id=1\ndata_directory='" + directory + "'\n");
        return new StubAgentInstallation(directory);
    }

    private static Survey.Registered node(int id, Survey.Kind type, Survey.@Nullable Daemon daemon) {
        Survey.Found found = daemon == null ? null : new Survey.Found(type, "2026-01-01", daemon);
        return new Survey.Registered(new NodeId(id), "n" + id, type, true, null, "10.0.0." + id, found);
    }

    void stubSurvey(Survey.Daemon daemon, Finding... findings) throws IOException {
        Survey survey = new Survey(
                new NodeId(1),
                List.of(node(1, Survey.Kind.PRIMARY, daemon), node(2, Survey.Kind.STANDBY, STOPPED)),
                List.of(findings),
                new Survey.Translation(
                        List.of(
                                new Survey.Setting("node_id", "1", "repmgr.conf"),
                                new Survey.Setting("conninfo", "host=db1 user=repmgr", "repmgr.conf")),
                        List.of(new Survey.Setting("promote_command", "", "the agent promotes automatically"))));
        Files.write(directory.resolve("home/bin/survey.json"), JsonCodec.write(survey));
    }

    Path agentConf() {
        return directory.resolve("agent.conf");
    }

    Run adopt(String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("adopt", "--output", agentConf().toString()));
        arguments.addAll(List.of(options));
        return Run.in(
                Map.of("PGBATON_HOME", directory.resolve("home").toString()),
                directory,
                Terminal.plain(),
                arguments.toArray(String[]::new));
    }
}

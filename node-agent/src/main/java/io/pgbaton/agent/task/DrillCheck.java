package io.pgbaton.agent.task;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ChildProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs `drill_check_command`. Its output stays on the host, because it can contain secrets.
record DrillCheck(ServerContext server) {

    /// Returns why the check failed.
    Optional<String> run() throws IOException {
        AgentConfig.Validation check = server.config().automation().drillCheck();
        if (check.command().isEmpty()) {
            return Optional.empty();
        }
        AgentConfig.Node node = server.config().node();
        Path log = server.state().path().resolve("drill-check.log");
        Process process = ChildProcesses.builder(
                        List.of("sh", "-c", check.command()),
                        Map.of(
                                "PGBATON_CLUSTER",
                                node.cluster().name(),
                                "PGBATON_NODE_NAME",
                                node.name(),
                                "PGHOST",
                                node.conninfo().hostName(),
                                "PGPORT",
                                Integer.toString(node.conninfo().port())))
                .redirectOutput(log.toFile())
                .start();
        try {
            process.getOutputStream().close();
            if (!Pause.until(() -> !process.isAlive(), check.timeout(), 20)) {
                return Optional.of(
                        "drill_check_command timed out after " + check.timeout().toSeconds() + " s; see " + log);
            }
            return process.exitValue() == 0
                    ? Optional.empty()
                    : Optional.of("drill_check_command exited with status " + process.exitValue() + "; see " + log);
        } finally {
            ChildProcesses.killTree(process);
        }
    }
}

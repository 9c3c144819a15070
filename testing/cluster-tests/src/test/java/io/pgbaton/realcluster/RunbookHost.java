package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A sandbox node as an operator sees it from a shell on its host, logged in as the servers' OS user.
record RunbookHost(FleetDirectory fleet, NodePlan node, OsUser user, PostgresBinaries binaries) {

    private static final int TIMEOUT_SECONDS = 180;

    /// Stand-ins for the commands of a real host. Like systemd, `stop` returns when the guard has exited. The
    /// agent's launcher is in the same directory as the CLI that the fleet's wrapper runs.
    private static final String HOST_COMMANDS = """
            sudo() { "$@"; }
            sleep() { command sleep 1; }
            systemctl() {
                local guard cli
                case $* in
                    'start pgbaton-agent' | 'enable --now pgbaton-agent')
                        cli=$(sed -n "s/.*exec '\\(.*\\)' .*/\\1/p" "$(command -v pgbaton)")
                        (cd / && exec setsid env --default-signal \\
                            -u PGHOST -u PGPORT -u PGUSER -u PGDATABASE -u PGPASSFILE \\
                            "$cli-agent" -f "$NODE_HOME/agent.conf") >>"$NODE_HOME/agent.log" 2>&1 </dev/null &
                        ;;
                    'stop pgbaton-agent' | 'disable --now pgbaton-agent')
                        [ -f "$NODE_HOME/state/guard.pid" ] || return 0
                        guard=$(sed -n 's/^pid=//p' "$NODE_HOME/state/guard.pid")
                        grep -qsF "$NODE_HOME/agent.conf" "/proc/$guard/cmdline" || return 0
                        kill "$guard"
                        while grep -qs '^State:.[^Z]' "/proc/$guard/status"; do command sleep 0.1; done
                        ;;
                    'reload pgbaton-agent') kill -HUP "$(sed -n 's/^pid=//p' "$NODE_HOME/state/guard.pid")" ;;
                    *) return 1 ;;
                esac
            }
            cd /
            """;

    /// Returns the values of the variables that describe this host in the manual.
    Map<String, String> variables() {
        return Map.of(
                "CLUSTER", node.cluster(),
                "NODE_ID", Integer.toString(node.number()),
                "CONF", fleet.agentConf(node).toString(),
                "PGDATA", fleet.dataDirectory(node).toString());
    }

    /// Runs a script until a command fails.
    ExternalCommand.Result tryToRun(String script, Map<String, String> variables) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "PATH=" + fleet.cli().getParent() + ":" + binaries.directory() + ":" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "NODE_HOME=" + fleet.node(node),
                "PGHOST=" + node.host(),
                "PGPORT=" + node.postgresPort(),
                "PGUSER=pgbaton",
                "PGDATABASE=postgres",
                "PGPASSFILE=" + fleet.passfile()));
        // Unlike ExternalCommand's timeout, this one keeps the output.
        command.addAll(List.of("timeout", Integer.toString(TIMEOUT_SECONDS), "bash", "-e", "-u", "-o", "pipefail"));
        StringBuilder assignments = new StringBuilder();
        variables.forEach((name, value) -> assignments.append(name + "='" + value + "'\n"));
        command.addAll(List.of("-c", HOST_COMMANDS + assignments + script));
        return ExternalCommand.tryToRun(Duration.ofSeconds(2L * TIMEOUT_SECONDS), user.command(command));
    }

    /// Runs a script that must succeed, and returns its output.
    String run(String script, Map<String, String> variables) {
        ExternalCommand.Result result = tryToRun(script, variables);
        assertThat(result.status())
                .as(() -> "On " + node.label() + ":\n" + script + "\n" + result.output() + logs())
                .isZero();
        return result.output().strip();
    }

    String run(String script) {
        return run(script, variables());
    }

    String query(String sql) {
        return run("psql -XAtq <<'SQL' -v ON_ERROR_STOP=1\n" + sql + "\nSQL");
    }

    private String logs() {
        return tryToRun("tail -n 25 \"$NODE_HOME\"/*.log", Map.of()).output();
    }
}

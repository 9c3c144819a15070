package io.pgbaton.cli.daemon;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton daemon start`: starts the local agent.
@Command(
        name = "start",
        description = {
            "Starts the agent on this host and waits until it responds. Runs "
                    + "agent_service_start_command from agent.conf (default: systemctl start pgbaton-agent).",
            "The agent then starts PostgreSQL."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton daemon start",
            "  pgbaton daemon start -f /etc/pgbaton/agent.conf --dry-run"
        })
public final class DaemonStartCommand implements Verb {

    @Mixin
    private DaemonOptions options = new DaemonOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.AGENT_SERVICE);
    }

    @Override
    public ExitCode call(Session session) {
        AgentConf conf = session.requiredAgentConf();
        AgentService service = AgentService.of(conf);
        AgentHealthProbe probe = AgentHealthProbe.of(conf);
        Duration timeout = options.timeout(Duration.ofSeconds(15));
        long begin = System.nanoTime();
        if (probe.isListening()) {
            throw service.failed(service.name() + " is already running at " + service.address());
        }
        if (options.isDryRun()) {
            options.printResult(session, "stopped", service, service.startCommand(), Duration.ZERO);
            return ExitCode.SUCCESS;
        }
        new ShellCommand(service.startCommand()).run(timeout);
        if (options.shouldWait() && !AgentHealthProbe.await(probe::isAlive, begin + timeout.toNanos())) {
            throw service.failed(service.name() + " did not respond at " + service.address() + " within "
                    + timeout.toSeconds() + " s: check the agent's log (journalctl -u pgbaton-agent, or log_file)");
        }
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        options.printResult(
                session, options.shouldWait() ? "running" : "starting", service, service.startCommand(), took);
        return ExitCode.SUCCESS;
    }
}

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

    private final Session session;

    @Mixin
    private DaemonOptions options = new DaemonOptions();

    public DaemonStartCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> endings() {
        return List.of(ExitCode.AGENT_SERVICE);
    }

    @Override
    public ExitCode call() {
        AgentConf conf = session.requiredAgentConf();
        AgentService service = AgentService.of(conf);
        AgentHealthProbe pages = AgentHealthProbe.of(conf);
        Duration patience = options.patience(Duration.ofSeconds(15));
        long begin = System.nanoTime();
        if (pages.isThere()) {
            throw service.failed(service.name() + " is already running at " + service.address());
        }
        if (options.isDryRun()) {
            options.conclude(session, "stopped", service, service.startCommand(), Duration.ZERO);
            return ExitCode.SUCCESS;
        }
        new ShellCommand(service.startCommand()).run(patience);
        if (options.isToWait() && !AgentHealthProbe.await(pages::isAlive, begin + patience.toNanos())) {
            throw service.failed(service.name() + " did not respond at " + service.address() + " within "
                    + patience.toSeconds() + " s: check the agent's log (journalctl -u pgbaton-agent, or log_file)");
        }
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        options.conclude(session, options.isToWait() ? "running" : "starting", service, service.startCommand(), took);
        return ExitCode.SUCCESS;
    }
}

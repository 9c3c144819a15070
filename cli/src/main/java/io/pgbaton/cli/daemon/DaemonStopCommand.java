package io.pgbaton.cli.daemon;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton daemon stop`: stops the agent on this host.
@Command(
        name = "stop",
        description = {
            "Stops the agent on this host and waits until it has exited. Runs agent_service_stop_command from agent.conf (default: systemctl stop pgbaton-agent).",
            "PostgreSQL is shut down together with the agent, unless the cluster is detached. On the primary this causes a switchover, so the command requires --force there. To reload agent.conf without stopping the agent, run systemctl reload pgbaton-agent."
        },
        footer = {"", "Examples:", "  pgbaton daemon stop", "  pgbaton daemon stop -f /etc/pgbaton/agent.conf --dry-run"
        })
public final class DaemonStopCommand implements Verb {

    @Option(
            names = {"-F", "--force"},
            description = "Stop the agent even on the primary, which causes a switchover")
    private boolean force;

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
        Duration timeout = options.timeout(Duration.ofSeconds(150));
        long start = System.nanoTime();
        if (!probe.isListening()) {
            throw service.failed(service.name() + " is not running: no response from " + service.address());
        }
        if (!force && probe.isPrimary()) {
            throw CommandFailed.badConfig(service.name() + " manages the primary, so stopping it would cause a"
                    + " switchover: run pgbaton standby switchover first, or use --force");
        }
        if (options.isDryRun()) {
            options.printResult(session, "running", service, service.stopCommand(), Duration.ZERO);
            return ExitCode.SUCCESS;
        }
        new ShellCommand(service.stopCommand()).run(timeout);
        if (options.shouldWait() && !AgentHealthProbe.await(() -> !probe.isListening(), start + timeout.toNanos())) {
            throw service.failed(service.name() + " is still running at " + service.address() + " after "
                    + timeout.toSeconds() + " s: check the agent's log for the reason");
        }
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        options.printResult(
                session, options.shouldWait() ? "stopped" : "stopping", service, service.stopCommand(), took);
        return ExitCode.SUCCESS;
    }
}

package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Routine actions of a DBA on the testbed's cluster.
public record Administrator(Testbed testbed) {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// Runs the CLI with space-separated `arguments`, and returns its output.
    public String run(String arguments) {
        return ExternalCommand.run(TIMEOUT, cli(arguments).toList());
    }

    /// Runs the CLI on the host of `node`, with its `agent.conf`.
    ExternalCommand.Result attemptOn(NodePlan node, String arguments) {
        List<String> command = Stream.concat(
                        cli(arguments),
                        Stream.of("-f", testbed.fleet().folder().agentConf(node).toString()))
                .toList();
        return testbed.netHost(node).namespace().call(() -> ExternalCommand.tryToRun(TIMEOUT, command));
    }

    private Stream<String> cli(String arguments) {
        return Stream.concat(Stream.of(testbed.fleet().folder().cli().toString()), Stream.of(arguments.split(" ", -1)));
    }

    /// Stops the guard as systemd does.
    void stopAgent(NodePlan node) {
        Host host = testbed.host(node);
        host.guard().orElseThrow().send(Signal.TERM);
        testbed.poll("the guard of " + node.label() + " to exit", () -> !host.isGuardRunning());
    }

    public void shutDown(NodePlan node) {
        stopAgent(node);
        testbed.powerOff(node);
    }

    /// Boots the host and waits until all standbys stream.
    void boot(NodePlan node) {
        testbed.powerOn(node);
        testbed.awaitHealthy();
    }

    /// Waits until every server can be promoted, without acknowledging a failover.
    void awaitElectable() {
        testbed.poll(
                "every server to be electable",
                () -> view().phase() instanceof Phase.Steady
                        && view().servers().stream().allMatch(ClusterView.Member::electable));
    }

    ClusterView view() {
        return testbed.failover().view(testbed.name());
    }
}

package io.pgbaton.failover.run;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Warms up the decision code with a simulated three-node cluster. The cluster is registered, loses its primary's
/// server, loses a host and is switched over. It uses the real decision code with a simulated clock and an
/// in-memory Kafka, and has no visible effect.
///
/// Without it, the first failover of a process takes twice as long as the fifth, because of class loading and
/// call-site linking.
public final class DecisionWarmUp {

    private static final Duration STEP = Duration.ofMillis(50);
    private static final int STEPS_PER_HEARTBEAT = 10;
    private static final int MAX_STEPS = 400;

    private final ClusterId cluster = new ClusterId("rehearsal");
    private final List<WarmUpAgent> agents = IntStream.rangeClosed(1, 3)
            .mapToObj(node -> new WarmUpAgent(cluster, node))
            .toList();
    private final InMemoryKafka bus = new InMemoryKafka(agents);
    private final DecisionLoop run;
    private MonotonicTime moment = new MonotonicTime(0);
    private Instant instant = Instant.EPOCH;
    private int steps;
    private int requests;

    private DecisionWarmUp(FailoverRules rules, Meters meters) {
        FailoverRules.Options options = new FailoverRules.Options(Duration.ZERO, true);
        FailoverRules own =
                new FailoverRules(rules.lease(), rules.drift(), rules.timeouts(), rules.maximumLag(), options);
        this.run = new DecisionLoop(
                own,
                new DecisionLoop.Ports(bus, bus, bus, meters),
                new DecisionLoop.ReadModels(new RequestLedger(), new ExplanationStore()));
    }

    /// Returns how many of the four scenarios completed. All do, unless the rules are unusual.
    public static int simulate(FailoverRules rules, Meters meters) {
        return new DecisionWarmUp(rules, meters).simulate();
    }

    private int simulate() {
        int reached = 0;
        submit(new Request.RegisterPrimary(new NodeId(1)));
        reached += settled(1) ? 1 : 0;
        primary().ifPresent(WarmUpAgent::crash);
        reached += settled(2) ? 1 : 0;
        Optional<WarmUpAgent> lost = primary();
        lost.ifPresent(WarmUpAgent::loseHost);
        reached += settled(3) ? 1 : 0;
        lost.ifPresent(WarmUpAgent::restoreHost);
        steps(4 * STEPS_PER_HEARTBEAT);
        submit(new Request.Switchover(null));
        reached += settled(4) ? 1 : 0;
        return reached;
    }

    /// Runs until the cluster is steady under `term` or a newer one, and returns whether that happened.
    private boolean settled(long term) {
        int until = steps + MAX_STEPS;
        while (steps < until && !isSteady(term)) {
            step();
        }
        boolean steady = isSteady(term);
        steps(2 * STEPS_PER_HEARTBEAT);
        return steady;
    }

    private boolean isSteady(long term) {
        return view().filter(view -> view.phase() instanceof Phase.Steady)
                .filter(view -> view.term().value() >= term)
                .filter(view -> view.members().size() == agents.size())
                .isPresent();
    }

    private void steps(int count) {
        for (int done = 0; done < count; done++) {
            step();
        }
    }

    private void step() {
        moment = moment.plus(STEP);
        instant = instant.plus(STEP);
        bus.at(instant);
        if (steps++ % STEPS_PER_HEARTBEAT == 0) {
            agents.forEach(agent -> agent.reports().forEach(bus::publish));
        }
        bus.appendClaims();
        bus.poll(Duration.ZERO).forEach(each -> run.read(each, moment));
        run.turn(new DecisionTime(moment, instant));
    }

    private void submit(Request.Wish wish) {
        RequestId id = new RequestId("rehearsal-" + ++requests);
        steps(STEPS_PER_HEARTBEAT);
        bus.submit(new Request(id, cluster, new Request.Asked("rehearsal", instant, false), wish));
    }

    private Optional<ClusterView> view() {
        return run.stateOf(cluster).map(ClusterState::view);
    }

    private Optional<WarmUpAgent> primary() {
        return agents.stream()
                .filter(agent ->
                        view().filter(view -> view.isPrimary(agent.node())).isPresent())
                .findFirst();
    }
}

package io.pgbaton.agent.fitness;

import io.pgbaton.agent.access.AccessFiles;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.readiness.ReadinessWatch;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.task.TaskSteps;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.Role;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Stream;

/// Inspects the server periodically and on request, and publishes each change of the result.
public final class FitnessWatch {

    private static final Duration INTERVAL = Duration.ofSeconds(60);

    /// Shorter than the time after which a finding opens, so that a passing condition opens none.
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(12);

    /// Leaves the CPU to the followers and the clients after a start or a promotion.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(8);

    private static final int THOROUGH_EVERY = 10;
    private static final int MAX_REQUESTS = 32;

    private final ServerContext server;
    private final DecisionLogState decisions;
    private final KeptSession session;
    private final ReadinessWatch readiness;
    private final ServerInspector inspector;
    private final TaskSteps tasks;
    private final Runnable publish;
    private final BlockingQueue<Decision.Inspect> requests = new ArrayBlockingQueue<>(MAX_REQUESTS);
    private volatile Fitness result = Fitness.FIT;
    private volatile List<Sent> answers = List.of();
    private List<?> circumstances = List.of();
    private long due;
    private int inspections;

    private record Sent(Fitness.Answer answer, long nanos) {}

    public FitnessWatch(
            ServerContext server,
            DecisionLogState decisions,
            KeptSession session,
            ReadinessWatch readiness,
            PeerHttp peers,
            TaskSteps tasks,
            Runnable publish) {
        this.server = server;
        this.decisions = decisions;
        this.session = session;
        this.readiness = readiness;
        this.inspector = new ServerInspector(server, session, peers);
        this.tasks = tasks;
        this.publish = publish;
    }

    /// Drops a request from before the agent's start, and any beyond the limit.
    public void request(Decision.Inspect request) {
        if (decisions.isCaughtUp()
                && request.cluster().equals(server.config().node().cluster())) {
            boolean _ = requests.offer(request);
        }
    }

    public Fitness report() {
        Fitness last = result;
        return new Fitness(
                Stream.concat(last.defects().stream(), tasks.defect().stream()).toList(),
                last.nextLimits(),
                Stream.concat(recentAnswers().map(Sent::answer), tasks.answer().stream())
                        .toList());
    }

    private Stream<Sent> recentAnswers() {
        return answers.stream().filter(sent -> System.nanoTime() - sent.nanos() < RECHECK_INTERVAL.toNanos());
    }

    /// Returns this server's current traits for a standby.
    public Optional<?> traits() {
        try {
            return server.observer().last().runsAs(Role.PRIMARY)
                    ? Optional.of(session.query(connection -> {
                        ServerSettings settings = ServerSettings.read(
                                connection, server.directory().path());
                        return ServerTraits.read(connection, settings, AccessFiles.of(settings));
                    }))
                    : Optional.empty();
        } catch (SQLException _) {
            return Optional.empty();
        }
    }

    public void update() {
        List<Decision.Inspect> asked = new ArrayList<>();
        requests.drainTo(asked);
        Fitness before = result;
        inspectIfDue(!asked.isEmpty());
        answers =
                Stream.concat(recentAnswers(), asked.stream().map(this::answer)).toList();
        if (!asked.isEmpty() || !result.equals(before)) {
            publish.run();
        }
    }

    private Sent answer(Decision.Inspect request) {
        return new Sent(
                new Fitness.Answer(
                        request.token(),
                        Optional.ofNullable(request.proposed())
                                .flatMap(tasks::validate)
                                .orElse(null)),
                System.nanoTime());
    }

    /// The last result outlasts a failure, because the election needs it.
    private void inspectIfDue(boolean requested) {
        ClusterView view = decisions.log().view();
        if (!server.isManagedAndRunning()) {
            if (view.phase() instanceof Phase.Steady
                    && !view.isPrimary(server.config().node().id())) {
                result = new Fitness(
                        result.defects().stream()
                                .filter(defect -> !defect.check().endsWith("_login"))
                                .toList(),
                        Map.of(),
                        List.of());
            }
            circumstances = List.of();
            return;
        }
        List<?> current =
                List.of(view.term(), view.members(), server.directory().postmaster());
        if (!current.equals(circumstances)) {
            circumstances = current;
            due = System.nanoTime() + SETTLING_TIME.toNanos();
        }
        if (!requested && System.nanoTime() < due) {
            return;
        }
        Fitness next = inspector.inspect(view, requested || inspections++ % THOROUGH_EVERY == 0);
        if (requested) {
            try {
                readiness.refresh();
            } catch (SQLException _) {
                // The node reports no readiness, and the next periodic check logs the cause.
            }
        }

        due = System.nanoTime() + intervalAfter(next, requested).toNanos();
        // Failed logins and comparisons during a change of the primary say nothing about the candidates.
        if (decisions.log().view().phase() instanceof Phase.Steady) {
            result = next;
        }
    }

    private Duration intervalAfter(Fitness next, boolean requested) {
        if (inspector.hasSuspicion()) {
            return RECHECK_INTERVAL;
        }
        if (next.defects().isEmpty()) {
            return INTERVAL;
        }
        return next.equals(result) && !requested ? INTERVAL.dividedBy(2) : RECHECK_INTERVAL;
    }
}

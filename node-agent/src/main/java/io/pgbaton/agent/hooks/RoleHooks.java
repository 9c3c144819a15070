package io.pgbaton.agent.hooks;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.RoleChange;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ChildProcesses;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.ServerState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `role_change_command` for each change, one at a time. It only watches the agent's state, so a command
/// can never delay fencing or a promotion.
public final class RoleHooks {

    private static final Logger LOG = LoggerFactory.getLogger(RoleHooks.class);
    private static final long POLL_MILLIS = 50;
    private static final long REPEAT_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_OUTPUT_BYTES = 1 << 20;

    private final ServerContext server;
    private final ClusterContext cluster;
    private final AgentConfig.Automation config;
    private final Path output;
    private final Queue<RoleChange> queue = new ArrayDeque<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("hooks").unstarted(this::run);
    private @Nullable RoleChange last;
    private long finishedAt;
    private boolean failing;
    private volatile boolean closing;

    public RoleHooks(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
        this.config = server.config().automation();
        this.output = server.state().path().resolve("role-change.log");
    }

    public void start() {
        if (!config.hook().isBlank()) {
            thread.start();
        }
    }

    /// From here on, only the command for a fence runs, because no agent may follow that would run it.
    public void stop() {
        closing = true;
    }

    /// Waits for that command, within the time that the guard allows for the agent's exit.
    public void awaitStop() {
        Pause.until(() -> !thread.isAlive(), Duration.ofSeconds(5), 10);
    }

    private void run() {
        boolean finalRound = false;
        while (!finalRound || !queue.isEmpty()) {
            finalRound = closing;
            watch();
            RoleChange change = queue.poll();
            if (change == null) {
                repeatIfDue();
                Pause.millis(POLL_MILLIS);
            } else if (!isObsolete(change)) {
                LOG.info("Running role_change_command for the role {} in term {}", change.word(), change.term());
                runAndReport(change, false);
            }
        }
    }

    /// A restart of the network service removes a virtual address without any role change.
    private void repeatIfDue() {
        RoleChange role = last;
        if (config.hookRepeats()
                && role != null
                && role.kind() == RoleChange.Kind.PRIMARY
                && System.nanoTime() - finishedAt >= REPEAT_NANOS
                && cluster.leases().isValid()
                && server.assignment().mode().controlsServer()
                && !isObsolete(role)) {
            runAndReport(role, true);
        }
    }

    private void runAndReport(RoleChange change, boolean repeated) {
        Optional<String> failure = execute(change, repeated);
        failure.filter(_ -> !(repeated && failing)).ifPresent(how -> report(change, how));
        failing = failure.isPresent();
        finishedAt = System.nanoTime();
    }

    private void watch() {
        boolean leased = cluster.leases().isValid();
        if (!server.assignment().mode().controlsServer()
                || leased != cluster.leases().isValid()) {
            return;
        }
        Observation seen = server.observer().last();
        RoleChange.after(
                        last,
                        cluster.durable().current(),
                        seen.state() == ServerState.RUNNING ? seen.role() : null,
                        leased)
                .ifPresent(change -> {
                    last = change;
                    queue.add(change);
                });
    }

    /// A late command for the primary role would direct clients to a node that has lost it.
    private boolean isObsolete(RoleChange change) {
        watch();
        return closing
                ? change.kind() != RoleChange.Kind.FENCED
                : change.kind() == RoleChange.Kind.PRIMARY && !queue.isEmpty();
    }

    /// Returns how the command failed.
    private Optional<String> execute(RoleChange change, boolean repeated) {
        try {
            Process process = launch(change, repeated);
            boolean inTime =
                    Pause.until(() -> !process.isAlive() || isObsolete(change), config.hookTimeout(), POLL_MILLIS);
            if (!process.isAlive()) {
                return Optional.of("exited with status " + process.exitValue()).filter(_ -> process.exitValue() != 0);
            }
            ChildProcesses.killTree(process);
            return inTime
                    ? Optional.empty()
                    : Optional.of("timed out after " + config.hookTimeout().toSeconds() + " s");
        } catch (IOException e) {
            return Optional.of("could not be started: " + ServerContext.oneLine(e));
        }
    }

    private Process launch(RoleChange change, boolean repeated) throws IOException {
        AgentConfig.Node node = server.config().node();
        List<String> command = new ArrayList<>(List.of("sh", "-c", config.hook() + " \"$@\"", "sh"));
        command.addAll(change.arguments(config.hookPrimaryName()));
        command.add(node.cluster().name());
        Map<String, String> environment = Map.of(
                "PGBATON_CLUSTER",
                node.cluster().name(),
                "PGBATON_NODE_NAME",
                node.name(),
                "PGBATON_ROLE",
                change.word(),
                "PGBATON_CAUSE",
                repeated ? "repeat" : change.initial() ? "start" : "change",
                "PGBATON_TERM",
                change.term().toString());
        // A full disk must not keep the command from running.
        return ChildProcesses.builder(command, environment)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(
                        canWriteOutput(repeated ? "" : "-- " + Instant.now() + "\n")
                                ? ProcessBuilder.Redirect.appendTo(output.toFile())
                                : ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private boolean canWriteOutput(String heading) {
        try {
            Files.writeString(
                    output,
                    heading,
                    StandardOpenOption.CREATE,
                    output.toFile().length() > MAX_OUTPUT_BYTES
                            ? StandardOpenOption.TRUNCATE_EXISTING
                            : StandardOpenOption.APPEND);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// The output stays on the host, because it could contain secrets.
    private void report(RoleChange change, String failure) {
        String details = "role_change_command for the role " + change.word() + " " + failure + "; see " + output;
        LOG.warn("{}", details);
        cluster.events().emit(EventKind.ROLE_HOOK_FAILED, Events.Content.failed(details));
    }
}

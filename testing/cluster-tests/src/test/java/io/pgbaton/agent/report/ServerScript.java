package io.pgbaton.agent.report;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerProblem;
import io.pgbaton.agent.health.ServerProblemDetector;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.StatusProbe;
import io.pgbaton.agent.health.WriteProbe;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Plays a transcript of one server and its agent. Once per simulated second, the real [ServerEvents] and
/// [ServerProblemDetector] receive the probe, disk and server results that the commands specify. The `disk` command
/// simulates [StorageCheck].
public final class ServerScript {

    private static final Path NONEXISTENT = Path.of("/nonexistent");
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final List<String> output = new ArrayList<>();
    private final ServerEvents serverEvents;
    private ServerState state = ServerState.RUNNING;
    private Role role = Role.PRIMARY;
    private @Nullable String receiver;
    private @Nullable Long detachedSince;
    private long lag;
    private Optional<StatusProbe.Rejected> refusal = Optional.empty();
    private Optional<WriteProbe.Refused> refused = Optional.empty();
    private Optional<Readiness.Unconfirmed> unconfirmed = Optional.empty();
    private Optional<ServerProblem> storage = Optional.empty();
    private Optional<String> stateDirectory = Optional.empty();
    private Map<String, Long> slots = Map.of();
    private boolean stalled;
    private boolean leaseExpired;
    private long millis;

    private ServerScript() {
        ServerProblemDetector troubles = new ServerProblemDetector(
                new ServerProblemDetector.Sources(
                        () -> refusal,
                        Optional::empty,
                        () -> false,
                        () -> stalled,
                        () -> refused,
                        () -> unconfirmed,
                        () -> storage,
                        _ -> stateDirectory),
                () -> false);
        serverEvents = new ServerEvents(
                new Events() {
                    @Override
                    public void emit(EventKind kind, Content event) {
                        record(kind, event);
                    }

                    @Override
                    public void emit(EventKind kind, String occurrence, Content event) {
                        record(kind, event);
                    }
                },
                troubles,
                new ServerEvents.Sources(
                        () -> true,
                        new NoOpMemory(),
                        new GuardJournal(NONEXISTENT, () -> true),
                        Map::of,
                        () -> slots,
                        () -> {}),
                () -> leaseExpired);
    }

    /// Stores nothing, because the agent in a transcript never restarts.
    private static final class NoOpMemory implements ReportedState.Store {
        @Override
        public ReportedState load() {
            return ReportedState.NOTHING;
        }

        @Override
        public void save(ReportedState state) {
            // never read back
        }

        @Override
        public long lastSavedMillis() {
            return 0;
        }
    }

    public static List<String> play(List<String> commands) {
        ServerScript script = new ServerScript();
        script.role = commands.getFirst().contains("standby") ? Role.STANDBY : Role.PRIMARY;
        script.receiver = script.role == Role.STANDBY ? "streaming" : null;
        script.check();
        script.output.clear();
        commands.stream().skip(1).filter(command -> !command.isBlank()).forEach(script::execute);
        return List.copyOf(script.output);
    }

    private void record(EventKind kind, Events.Content event) {
        String reason = event.data().get("reason");
        output.add(String.format(
                Locale.ROOT,
                "%-9s %s  %s%s",
                "event",
                kind.wireName(),
                reason == null ? "" : reason + ": ",
                event.details()));
    }

    private void execute(String command) {
        output.add("> " + command);
        String[] words = command.split(" +", 2);
        switch (words[0]) {
            case "run" -> run(Duration.parse("PT" + words[1]));
            case "state" -> state = ServerState.valueOf(words[1].toUpperCase(Locale.ROOT));
            case "lease" -> leaseExpired = words[1].equals("expired");
            case "receiver" -> receive(words[1]);
            case "lacks" -> lag = Long.parseLong(words[1].split(" ", 2)[0]);
            case "login" -> refusal = parseError(words[1]).map(error -> new StatusProbe.Rejected(error[0], error[1]));
            case "write" -> write(words[1]);
            case "directory" ->
                stateDirectory =
                        parseError(words[1]).map(_ -> "Cannot write to the agent's state_directory (" + words[1] + ")");
            case "slot" -> slots = slot(words[1]);
            case "disk" -> storage = disk(words[1]);
            case "commits" -> unconfirmed = commits(words[1]);
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    private void receive(String argument) {
        boolean streams = argument.equals("streams");
        receiver = streams ? "streaming" : null;
        detachedSince = streams ? null : Long.valueOf(millis * 1_000_000);
    }

    private void write(String argument) {
        stalled = argument.equals("hangs");
        refused = stalled
                ? Optional.empty()
                : parseError(argument).map(error -> new WriteProbe.Refused(error[0], error[1]));
    }

    /// Parses a slot name and its retained bytes, as in `sub1 48000`, or `none`.
    private static Map<String, Long> slot(String argument) {
        String[] words = argument.split(" ", 2);
        return argument.equals("none") ? Map.of() : Map.of(words[0], Long.parseLong(words[1]));
    }

    /// Parses an SQLSTATE and a message, or `ok`.
    private static Optional<String[]> parseError(String argument) {
        return argument.equals("ok") ? Optional.empty() : Optional.of(argument.split(" ", 2));
    }

    /// Parses `wait for NAME`, where no standby has that name, or `are confirmed`.
    private static Optional<Readiness.Unconfirmed> commits(String argument) {
        return argument.startsWith("wait for ")
                ? Optional.of(
                        new Readiness.Unconfirmed("ANY 1 (" + argument.substring("wait for ".length()) + ")", 1, 0, 3))
                : Optional.empty();
    }

    private static Optional<ServerProblem> disk(String argument) {
        return switch (argument) {
            case "full" ->
                Optional.of(new ServerProblem(Reason.WAL_DISK_FULL, "pg_wal has less than one 16 MiB segment free."));
            case "read-only" ->
                Optional.of(new ServerProblem(Reason.READ_ONLY_FILE_SYSTEM, "The file system is mounted read-only."));
            case "sound" -> Optional.empty();
            default -> throw new IllegalArgumentException("unknown disk state: " + argument);
        };
    }

    private void run(Duration time) {
        for (long remaining = time.toMillis(); remaining > 0; remaining -= CHECK_INTERVAL.toMillis()) {
            millis += CHECK_INTERVAL.toMillis();
            check();
        }
    }

    private void check() {
        serverEvents.publish(new Observation(state, role, null, status(), detachedSince), millis);
    }

    private @Nullable ServerStatus status() {
        if (state != ServerState.RUNNING) {
            return null;
        }
        Lsn at = new Lsn(1 << 20);
        String from = role == Role.STANDBY ? "host=n1" : "";
        return new ServerStatus(
                role,
                150_000,
                new Heartbeat.Wal(new Timeline(1), null, at, at, at),
                new ServerStatus.Receiver(from, receiver, 10L, lag, 0L, false, null, null, false),
                List.of(),
                "");
    }
}

package io.pgbaton.agent.report;

import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.observe.StatusProbe;
import io.pgbaton.agent.observe.WriteProbe;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.agent.trouble.Trouble;
import io.pgbaton.agent.trouble.TroubleDetector;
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
/// [TroubleDetector] receive the probe, disk and server results that the commands specify. The `disk` command
/// simulates [StorageCheck].
public final class ServerScript {

    private static final Path NOWHERE = Path.of("/nonexistent");
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final List<String> story = new ArrayList<>();
    private final ServerEvents serverEvents;
    private ServerState state = ServerState.RUNNING;
    private Role role = Role.PRIMARY;
    private @Nullable String receiver;
    private @Nullable Long detachedSince;
    private long lag;
    private Optional<StatusProbe.TurnedAway> refusal = Optional.empty();
    private Optional<WriteProbe.Refused> refused = Optional.empty();
    private Optional<Readiness.Unconfirmed> unconfirmed = Optional.empty();
    private Optional<Trouble> storage = Optional.empty();
    private Optional<String> stateDirectory = Optional.empty();
    private Map<String, Long> slots = Map.of();
    private boolean stalled;
    private long millis;

    private ServerScript() {
        TroubleDetector troubles = new TroubleDetector(new TroubleDetector.Sources(
                () -> refusal,
                Optional::empty,
                () -> false,
                () -> stalled,
                () -> refused,
                () -> unconfirmed,
                () -> storage,
                _ -> stateDirectory));
        serverEvents = new ServerEvents(
                new Events() {
                    @Override
                    public void announce(EventKind kind, Said said) {
                        tell(kind, said);
                    }

                    @Override
                    public void announce(EventKind kind, String occurrence, Said said) {
                        tell(kind, said);
                    }
                },
                troubles,
                new ServerEvents.Sources(
                        () -> true,
                        new Forgetful(),
                        new GuardFacts(NOWHERE, () -> true),
                        Map::of,
                        () -> slots,
                        () -> {}));
    }

    /// Stores nothing, because the agent in a transcript never restarts.
    private static final class Forgetful implements ReportedState.Memory {
        @Override
        public ReportedState recall() {
            return ReportedState.NOTHING;
        }

        @Override
        public void keep(ReportedState state) {
            // never read back
        }

        @Override
        public long lastKept() {
            return 0;
        }
    }

    public static List<String> told(List<String> commands) {
        ServerScript script = new ServerScript();
        script.role = commands.getFirst().contains("standby") ? Role.STANDBY : Role.PRIMARY;
        script.receiver = script.role == Role.STANDBY ? "streaming" : null;
        script.look();
        script.story.clear();
        commands.stream().skip(1).filter(command -> !command.isBlank()).forEach(script::take);
        return List.copyOf(script.story);
    }

    private void tell(EventKind kind, Events.Said said) {
        String reason = said.data().get("reason");
        story.add(String.format(
                Locale.ROOT,
                "%-9s %s  %s%s",
                "event",
                kind.wireName(),
                reason == null ? "" : reason + ": ",
                said.details()));
    }

    private void take(String command) {
        story.add("> " + command);
        String[] words = command.split(" +", 2);
        switch (words[0]) {
            case "run" -> run(Duration.parse("PT" + words[1]));
            case "state" -> state = ServerState.valueOf(words[1].toUpperCase(Locale.ROOT));
            case "receiver" -> receive(words[1]);
            case "lacks" -> lag = Long.parseLong(words[1].split(" ", 2)[0]);
            case "login" -> refusal = answer(words[1]).map(no -> new StatusProbe.TurnedAway(no[0], no[1]));
            case "write" -> write(words[1]);
            case "directory" ->
                stateDirectory =
                        answer(words[1]).map(_ -> "Cannot write to the agent's state_directory (" + words[1] + ")");
            case "slot" -> slots = slot(words[1]);
            case "disk" -> storage = disk(words[1]);
            case "commits" -> unconfirmed = commits(words[1]);
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    private void receive(String what) {
        boolean streams = what.equals("streams");
        receiver = streams ? "streaming" : null;
        detachedSince = streams ? null : Long.valueOf(millis * 1_000_000);
    }

    private void write(String what) {
        stalled = what.equals("hangs");
        refused = stalled ? Optional.empty() : answer(what).map(no -> new WriteProbe.Refused(no[0], no[1]));
    }

    /// Parses a slot name and its retained bytes, as in `sub1 48000`, or `none`.
    private static Map<String, Long> slot(String what) {
        String[] words = what.split(" ", 2);
        return what.equals("none") ? Map.of() : Map.of(words[0], Long.parseLong(words[1]));
    }

    /// Parses an SQLSTATE and a message, or `ok`.
    private static Optional<String[]> answer(String what) {
        return what.equals("ok") ? Optional.empty() : Optional.of(what.split(" ", 2));
    }

    /// Parses `wait for NAME`, where no standby has that name, or `are confirmed`.
    private static Optional<Readiness.Unconfirmed> commits(String what) {
        return what.startsWith("wait for ")
                ? Optional.of(
                        new Readiness.Unconfirmed("ANY 1 (" + what.substring("wait for ".length()) + ")", 1, 0, 3))
                : Optional.empty();
    }

    private static Optional<Trouble> disk(String what) {
        return switch (what) {
            case "full" ->
                Optional.of(new Trouble(Reason.WAL_DISK_FULL, "pg_wal has less than one 16 MiB segment free."));
            case "read-only" ->
                Optional.of(new Trouble(Reason.READ_ONLY_FILE_SYSTEM, "The file system is mounted read-only."));
            case "sound" -> Optional.empty();
            default -> throw new IllegalArgumentException("unknown disk state: " + what);
        };
    }

    private void run(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= LOOK.toMillis()) {
            millis += LOOK.toMillis();
            look();
        }
    }

    private void look() {
        serverEvents.tell(new Observation(state, role, null, status(), detachedSince), millis);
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
                new ServerStatus.Receiver(from, receiver, 10L, lag, 0L, false),
                List.of());
    }
}

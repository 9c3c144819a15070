package io.pgbaton.agent.report;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the agent last reported about its server. It is stored on disk, so that a restarted agent does not repeat
/// events. `troubles` are the unresolved problems, and `slots` the unused replication slots.
public record ReportedState(ServerState state, Set<Reason> troubles, Set<String> slots) {

    public static final ReportedState NOTHING = new ReportedState(ServerState.NO_DATA, Set.of(), Set.of());

    private static final Logger LOG = LoggerFactory.getLogger(ReportedState.class);

    public ReportedState {
        troubles = Set.copyOf(troubles);
        slots = Set.copyOf(slots);
    }

    public ReportedState with(ServerState updated) {
        return new ReportedState(updated, troubles, slots);
    }

    public ReportedState withTroubles(Set<Reason> updated) {
        return new ReportedState(state, updated, slots);
    }

    public ReportedState withSlots(Set<String> updated) {
        return new ReportedState(state, troubles, updated);
    }

    /// Storage for the state. An unreadable or incompatible file is treated as if nothing had been reported.
    public interface Store {
        ReportedState load();

        void save(ReportedState reported);

        /// Returns the time of the last successful save in epoch milliseconds, or 0 if there was none.
        long lastSavedMillis();
    }

    public static Store storeIn(Path stateDirectory) {
        Path file = stateDirectory.resolve("told");
        return new Store() {
            @Override
            public ReportedState load() {
                return Files.exists(file) ? read(file) : NOTHING;
            }

            @Override
            public void save(ReportedState reported) {
                write(file, reported);
            }

            @Override
            public long lastSavedMillis() {
                return file.toFile().lastModified();
            }
        };
    }

    private static ReportedState read(Path file) {
        try {
            ReportedState read = NOTHING;
            for (String line : Files.readAllLines(file)) {
                List<String> words = words(line.substring(line.indexOf('=') + 1));
                read = switch (line.substring(0, Math.max(0, line.indexOf('=')))) {
                    case "state" -> read.with(ServerState.valueOf(words.getFirst()));
                    case "troubles" -> read.withTroubles(reasons(words));
                    case "slots" -> read.withSlots(Set.copyOf(words));
                    default -> read;
                };
            }
            return read;
        } catch (IOException | RuntimeException e) {
            LOG.debug("Failed to read {}; assuming that nothing was reported: {}", file, e.toString());
            return NOTHING;
        }
    }

    /// Writes without syncing, because this happens during a failover and a lost write only repeats an event. An
    /// unwritable state directory is reported separately.
    private static void write(Path file, ReportedState reported) {
        try {

            AtomicFiles.replace(
                    file,
                    "state=" + reported.state() + "\ntroubles="
                            + joined(reported.troubles().stream().map(Reason::name)) + "\nslots="
                            + joined(reported.slots().stream()) + "\n");

        } catch (IOException e) {
            LOG.debug("Failed to write {}: {}", file, e.toString());
        }
    }

    private static Set<Reason> reasons(List<String> words) {
        Set<Reason> reasons = EnumSet.noneOf(Reason.class);
        words.forEach(word -> reasons.add(Reason.valueOf(word)));
        return reasons;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(",", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private static String joined(Stream<String> words) {
        return words.collect(Collectors.toCollection(TreeSet::new)).stream().collect(Collectors.joining(","));
    }
}

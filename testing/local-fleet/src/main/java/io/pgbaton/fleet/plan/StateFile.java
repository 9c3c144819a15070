package io.pgbaton.fleet.plan;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Stores the fleet's state. The file is replaced atomically, so a reader never sees a partial write.
public final class StateFile {

    private static final ObjectMapper JSON = JsonCodec.mapper();

    private final Path file;

    public StateFile(Path file) {
        this.file = file;
    }

    public static FleetState fresh(FleetPlan plan) {
        return new FleetState(plan, bootId(), false, Map.of());
    }

    public Optional<FleetState> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            FleetState state = JSON.readValue(file.toFile(), FleetState.class);
            return Optional.of(
                    state.boot().equals(bootId())
                            ? state
                            : new FleetState(state.plan(), state.boot(), state.complete(), Map.of()));
        } catch (IOException e) {
            throw new FleetException("Cannot read " + file + ". Delete its directory and start again.", e);
        }
    }

    public synchronized void write(FleetState state) {
        try {
            AtomicFiles.replace(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(state));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file, e);
        }
    }

    public synchronized void update(UnaryOperator<FleetState> update) {
        write(update.apply(read().orElseThrow(() -> new FleetException(file + " does not exist"))));
    }

    public void recordProcess(String name, ProcessId process) {
        update(state -> state.with(name, process));
    }

    private static String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return "unknown";
        }
    }
}

package io.pgbaton.agent.parameters;

import io.pgbaton.agent.postgres.AutoConf;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.operation.ClusterParameters.Difference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes managed parameters to `postgresql.auto.conf`. The values that they replace are recorded first, in the
/// data directory, so that a clone inherits both files.
record ParameterFile(DataDirectory directory) {

    /// A value in `postgresql.auto.conf`, or null for none.
    record Saved(@Nullable String value) {}

    /// The contents of `pgbaton.parameters`.
    ///
    /// @param original the value of each managed parameter before pgbaton set it
    /// @param started the values at the last successful start, for the parameters that have changed since
    /// @param failedRevision the revision with which the server did not start, or 0
    record Ledger(Map<String, Saved> original, Map<String, Saved> started, long failedRevision, String failure) {}

    private Path path() {
        return directory.path().resolve("pgbaton.parameters");
    }

    Ledger read() throws IOException {
        if (!Files.exists(path())) {
            return new Ledger(Map.of(), Map.of(), 0, "");
        }
        if (JsonCodec.read(Files.readAllBytes(path()), Ledger.class)
                instanceof JsonCodec.Known<Ledger>(Ledger ledger)) {
            return ledger;
        }
        throw new IOException(path() + " is damaged; delete it");
    }

    void write(Ledger ledger) throws IOException {
        if (!ledger.equals(read())) {
            DurableFiles.replace(path(), JsonCodec.write(ledger));
        }
    }

    /// Returns the edits that make `wanted` the only managed parameters.
    List<Difference> changesFor(Map<String, String> wanted) throws IOException {
        Map<String, Saved> values = new TreeMap<>(read().original());
        wanted.forEach((name, value) -> values.put(name, new Saved(value)));
        return changesTo(values);
    }

    List<Difference> changesTo(Map<String, Saved> values) {
        return values.entrySet().stream()
                .map(each -> new Difference(
                        each.getKey(),
                        directory.autoConf().get(each.getKey()).orElse(null),
                        each.getValue().value()))
                .filter(change -> !Objects.equals(change.from(), change.to()))
                .toList();
    }

    /// Records the current values, and then makes the changes.
    void apply(List<Difference> changes, Predicate<String> affectsStart) throws IOException {
        Ledger before = read();
        Map<String, Saved> original = new TreeMap<>(before.original());
        Map<String, Saved> started = new TreeMap<>(before.started());
        for (Difference change : changes) {
            original.putIfAbsent(change.name(), new Saved(change.from()));
            if (affectsStart.test(change.name())) {
                started.putIfAbsent(change.name(), new Saved(change.from()));
            }
        }
        write(new Ledger(original, started, 0, ""));
        edit(directory.autoConf(), changes);
    }

    /// Leaves all other parameters to the operator.
    void retain(Set<String> managed) throws IOException {
        Ledger before = read();
        Map<String, Saved> original = new TreeMap<>(before.original());
        original.keySet().retainAll(managed);
        write(new Ledger(original, before.started(), 0, ""));
    }

    static void edit(AutoConf file, List<Difference> changes) throws IOException {
        Map<String, String> set = new TreeMap<>();
        changes.forEach(change -> set.compute(change.name(), (_, _) -> change.to()));
        file.change(set, changes.stream().map(Difference::name).toList());
    }
}

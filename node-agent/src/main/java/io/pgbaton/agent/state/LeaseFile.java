package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `lease` and `fenced` files in the state directory. The agent writes `lease` for the guard, and the guard
/// writes `fenced` for the agent.
public final class LeaseFile implements LeaseStore {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);

    private final Path lease;
    private final Path view;
    private final Path position;
    private final GuardFence fenced;
    private final LeaseRenewals renewals;

    public LeaseFile(Path stateDirectory) {
        this.lease = stateDirectory.resolve("lease");
        this.view = stateDirectory.resolve("view");
        this.position = stateDirectory.resolve("primary_position");
        this.fenced = new GuardFence(stateDirectory);
        this.renewals = new LeaseRenewals(stateDirectory);
    }

    @Override
    public Optional<String> read() {
        try {
            return Optional.of(Files.readString(lease));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.error("Failed to read {}, so the lease cannot be resumed: {}", lease, e.getMessage());
            return Optional.of("");
        }
    }

    /// Does not sync: a power failure ends the lease anyway, and a renewal must not wait for a slow disk.
    @Override
    public void write(LeaseRecord record) {
        replace(lease, record.format());
    }

    private static void replace(Path file, String content) {

        try {
            AtomicFiles.replace(file, content);
        } catch (IOException e) {
            throw new StateFileException("cannot write " + file + ": " + e.getMessage());
        }
    }

    @Override
    public void storeView(ClusterView value) {
        store(view, value);
    }

    @Override
    public Optional<ClusterView> storedView() {
        return load(view, ClusterView.class);
    }

    @Override
    public void storePosition(PrimaryPosition value) {
        store(position, value);
    }

    @Override
    public Optional<PrimaryPosition> storedPosition() {
        return load(position, PrimaryPosition.class);
    }

    private static void store(Path file, Object value) {
        try {
            DurableFiles.replace(file, JsonCodec.write(value));
        } catch (IOException e) {
            throw new StateFileException("cannot write " + file + ": " + e.getMessage());
        }
    }

    /// Also returns empty for a corrupt file, because the decision log or the primary supplies the content again.
    private static <T> Optional<T> load(Path file, Class<T> type) {
        try {
            return JsonCodec.read(Files.readAllBytes(file), type) instanceof JsonCodec.Known<T>(T value)
                    ? Optional.of(value)
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.warn("Failed to read {}: {}", file, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void remove() {
        try {
            DurableFiles.delete(lease);
        } catch (IOException e) {
            throw new StateFileException("cannot remove " + lease + ": " + e.getMessage());
        }
    }

    @Override
    public Term fencedByGuard() {
        return fenced.read();
    }

    /// After a failure, the guard still has the lease file.
    @Override
    public void share(LeaseRecord record) {
        renewals.write(LeaseRenewals.Renewer.AGENT, record);
    }

    @Override
    public LeaseRecord withRenewals(LeaseRecord record) {
        return renewals.extend(record, LeaseRenewals.Renewer.values());
    }
}

package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the API-managed subscriptions consistent across instances. The table is authoritative. Each instance also
/// keeps a local copy, which it uses during a database outage and to repopulate a new or restored database.
public final class SubscriptionStore {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionStore.class);

    private final ManagedSubscriptionsTable table;
    private final BufferedDeliveryLog deliveryLog;
    private final SubscriptionsReloader reloader;
    private final ManagedSubscriptionsFile copy;

    /// Creates the store and activates the local copy in `directory`, if there is one.
    public SubscriptionStore(
            Database database, BufferedDeliveryLog deliveryLog, SubscriptionsReloader reloader, Path directory) {
        this.table = new ManagedSubscriptionsTable(database);
        this.deliveryLog = deliveryLog;
        this.reloader = reloader;
        this.copy = new ManagedSubscriptionsFile(directory);
        ManagedSubscriptions existing = copy.read();
        if (existing.edition() > 0) {
            reloader.updateManaged(existing);
        }
    }

    public SubscriptionsReloader reloader() {
        return reloader;
    }

    /// The result of a change request.
    public sealed interface Result {}

    /// The resulting API-managed subscriptions, and `all` of them combined with the file. A dry run does not store
    /// them.
    public record Changed(ManagedSubscriptions managed, Subscriptions all) implements Result {}

    /// The subscriptions were modified concurrently. `edition` is the current one.
    public record Conflict(long edition) implements Result {}

    /// A change that is conditional on `edition`, or unconditional if that is empty.
    public record ChangeRequest(OptionalLong edition, UnaryOperator<ManagedSubscriptions> change, boolean dryRun) {}

    /// Validates the change together with this instance's file and applies it atomically.
    public synchronized Result change(ChangeRequest request, String by)
            throws DeliveryLogException, InvalidSubscriptionsException {
        ManagedSubscriptions existing = table.latest();
        if (request.edition().isPresent() && request.edition().getAsLong() != existing.edition()) {
            return new Conflict(existing.edition());
        }
        ManagedSubscriptions next = request.change().apply(existing);
        Subscriptions all = reloader.file().read(next);
        if (!request.dryRun()) {
            if (!table.save(next, by)) {
                return new Conflict(table.latest().edition());
            }
            LOG.info("{} updated the API-managed subscriptions to edition {}", by, next.edition());
            adopt(next);
        }
        return new Changed(next, all);
    }

    /// Loads changes made by other instances. Called periodically.
    public synchronized void synchronize() {
        if (!deliveryLog.isAvailable()) {
            return;
        }
        try {
            ManagedSubscriptions stored = table.latest();
            ManagedSubscriptions local = reloader.shared();
            if (stored.edition() < local.edition()) {
                LOG.warn(
                        "The history database has outdated edition {} of the API-managed subscriptions; restoring edition {}",
                        stored.edition(),
                        local.edition());
                table.save(local, "pgbaton");
            } else if (!stored.equals(local)) {
                adopt(stored);
            }
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
        }
    }

    private void adopt(ManagedSubscriptions managed) {
        copy.write(managed);
        reloader.updateManaged(managed);
    }
}

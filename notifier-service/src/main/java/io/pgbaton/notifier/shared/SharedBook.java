package io.pgbaton.notifier.shared;

import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.config.SubscriptionsWatch;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the API-managed subscriptions consistent across instances. The table is authoritative. Each instance also
/// keeps a local copy, which it uses during a database outage and to repopulate a new or restored database.
public final class SharedBook {

    private static final Logger LOG = LoggerFactory.getLogger(SharedBook.class);

    private final SharedTable table;
    private final BufferedDeliveryLog deliveryLog;
    private final SubscriptionsWatch watch;
    private final SharedCopy copy;

    /// Creates the store and activates the local copy in `directory`, if there is one.
    public SharedBook(Database database, BufferedDeliveryLog deliveryLog, SubscriptionsWatch watch, Path folder) {
        this.table = new SharedTable(database);
        this.deliveryLog = deliveryLog;
        this.watch = watch;
        this.copy = new SharedCopy(folder);
        SharedSubscriptions known = copy.read();
        if (known.edition() > 0) {
            watch.share(known);
        }
    }

    public SubscriptionsWatch watch() {
        return watch;
    }

    /// The result of a change request.
    public sealed interface Result {}

    /// The resulting API-managed subscriptions, and `all` of them combined with the file. A dry run does not store
    /// them.
    public record Changed(SharedSubscriptions now, Subscriptions all) implements Result {}

    /// The subscriptions were modified concurrently. `edition` is the current one.
    public record Outdated(long edition) implements Result {}

    /// A change that is conditional on `edition`, or unconditional if that is empty.
    public record Wish(OptionalLong edition, UnaryOperator<SharedSubscriptions> change, boolean dryRun) {}

    /// Validates the change together with this instance's file and applies it atomically.
    public synchronized Result change(Wish wish, String by) throws LogUnavailable, InvalidSubscriptions {
        SharedSubscriptions known = table.latest();
        if (wish.edition().isPresent() && wish.edition().getAsLong() != known.edition()) {
            return new Outdated(known.edition());
        }
        SharedSubscriptions next = wish.change().apply(known);
        Subscriptions all = watch.file().read(next);
        if (!wish.dryRun()) {
            if (!table.save(next, by)) {
                return new Outdated(table.latest().edition());
            }
            LOG.info("{} updated the API-managed subscriptions to edition {}", by, next.edition());
            adopt(next);
        }
        return new Changed(next, all);
    }

    /// Loads changes made by other instances. Called periodically.
    public synchronized void look() {
        if (!deliveryLog.isAvailable()) {
            return;
        }
        try {
            SharedSubscriptions there = table.latest();
            SharedSubscriptions here = watch.shared();
            if (there.edition() < here.edition()) {
                LOG.warn(
                        "The history database has outdated edition {} of the API-managed subscriptions; restoring edition {}",
                        there.edition(),
                        here.edition());
                table.save(here, "pgbaton");
            } else if (!there.equals(here)) {
                adopt(there);
            }
        } catch (LogUnavailable e) {
            deliveryLog.away(e);
        }
    }

    private void adopt(SharedSubscriptions now) {
        copy.write(now);
        watch.share(now);
    }
}

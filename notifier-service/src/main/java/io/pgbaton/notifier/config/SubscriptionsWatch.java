package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the active subscriptions, both from the file and API-managed, and polls the file and the files that it
/// references. A valid change is applied. An invalid change is logged once and the previous configuration stays
/// active.
public final class SubscriptionsWatch {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionsWatch.class);

    private final SubscriptionsFile file;
    private final AtomicReference<Subscriptions> inForce;
    private SharedSubscriptions shared = SharedSubscriptions.NONE;
    private List<String> complaints = List.of();

    public SubscriptionsWatch(SubscriptionsFile file) throws InvalidSubscriptions {
        this.file = file;
        this.inForce = new AtomicReference<>(file.read());
        LOG.info("{}: {}", file.file(), inForce.get().inWords());
        warnOfPlainText(inForce.get());
    }

    private static void warnOfPlainText(Subscriptions now) {
        List<String> unprotected = now.directory().unprotected();
        if (!unprotected.isEmpty()) {
            LOG.warn(
                    "These receivers do not use TLS, so notifications can be read or modified in transit: {}. Use https,"
                            + " and tls: required for email",
                    String.join(", ", unprotected));
        }
    }

    public SubscriptionsFile file() {
        return file;
    }

    public Subscriptions inForce() {
        return inForce.get();
    }

    /// Returns the API-managed subscriptions known to this instance. Some of them may not be active here.
    public synchronized SharedSubscriptions shared() {
        return shared;
    }

    /// Replaces the API-managed subscriptions and reloads.
    public synchronized void share(SharedSubscriptions now) {
        shared = now;
        look();
    }

    /// Returns one message for each change that could not be applied.
    public synchronized List<String> complaints() {
        return complaints;
    }

    public synchronized void look() {
        List<String> wrong = new ArrayList<>();
        try {
            Subscriptions now = read(wrong);
            if (!now.equals(inForce.getAndSet(now))) {
                LOG.info("Reloaded {}: {}", file.file(), now.inWords());
                warnOfPlainText(now);
            }
        } catch (InvalidSubscriptions e) {
            wrong.add("Failed to reload the subscriptions; still using the previous ones: " + e.getMessage());
        }
        if (!wrong.equals(complaints)) {
            complaints = List.copyOf(wrong);
            wrong.forEach(LOG::error);
        }
    }

    /// An API-managed subscription was validated by the instance that accepted it, but may need a secret that this
    /// host lacks. Only that subscription is skipped, unless it is already active here.
    private Subscriptions read(List<String> wrong) throws InvalidSubscriptions {
        SharedSubscriptions usable = shared;
        while (true) {
            try {
                return file.read(usable);
            } catch (InvalidSubscriptions e) {
                Optional<String> odd = usable.nameIn(e.field())
                        .filter(name -> !inForce.get().shared().has(name));
                if (odd.isEmpty()) {
                    throw e;
                }
                wrong.add("Skipping an API-managed subscription that is invalid on this instance: " + e.getMessage());
                usable = usable.leavingOut(odd.get());
            }
        }
    }
}

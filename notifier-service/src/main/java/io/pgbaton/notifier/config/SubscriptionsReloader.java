package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the active subscriptions, both from the file and API-managed, and polls the file and the files that it
/// references. A valid change is applied. An invalid change is logged once and the previous configuration stays
/// active.
public final class SubscriptionsReloader {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionsReloader.class);

    private final SubscriptionsFile file;
    private final AtomicReference<Subscriptions> current;
    private ManagedSubscriptions shared = ManagedSubscriptions.NONE;
    private List<String> errors = List.of();

    /// True until the file has been valid. After that, an invalid change leaves the previous configuration active.
    private boolean legacyAllowed = true;

    public SubscriptionsReloader(SubscriptionsFile file) throws InvalidSubscriptionsException {
        this.file = file;
        List<String> problems = new ArrayList<>();
        this.current = new AtomicReference<>(readFile(shared, problems));
        report(problems);
        LOG.info("{}: {}", file.file(), current.get().summary());
        warnIfUnencrypted(current.get());
    }

    private static void warnIfUnencrypted(Subscriptions updated) {
        List<String> unprotected = updated.directory().unencrypted();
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

    public Subscriptions current() {
        return current.get();
    }

    /// Returns the API-managed subscriptions known to this instance. Some of them may not be active here.
    public synchronized ManagedSubscriptions shared() {
        return shared;
    }

    /// Replaces the API-managed subscriptions and reloads.
    public synchronized void updateManaged(ManagedSubscriptions updated) {
        shared = updated;
        reload();
    }

    /// Returns one message for each change that could not be applied.
    public synchronized List<String> errors() {
        return errors;
    }

    public synchronized void reload() {
        List<String> problems = new ArrayList<>();
        try {
            Subscriptions updated = read(problems);
            if (!updated.equals(current.getAndSet(updated))) {
                LOG.info("Reloaded {}: {}", file.file(), updated.summary());
                warnIfUnencrypted(updated);
            }
        } catch (InvalidSubscriptionsException e) {
            problems.add("Failed to reload the subscriptions; still using the previous ones: " + e.getMessage());
        }
        report(problems);
    }

    private void report(List<String> problems) {
        if (!problems.equals(errors)) {
            errors = List.copyOf(problems);
            problems.forEach(LOG::error);
        }
    }

    /// An API-managed subscription was validated by the instance that accepted it, but may need a secret that this
    /// host lacks. Only that subscription is skipped, unless it is already active here.
    private Subscriptions read(List<String> problems) throws InvalidSubscriptionsException {
        ManagedSubscriptions usable = shared;
        while (true) {
            try {
                return readFile(usable, problems);
            } catch (InvalidSubscriptionsException e) {
                Optional<String> invalid = usable.nameIn(e.field())
                        .filter(name -> !current.get().shared().has(name));
                if (invalid.isEmpty()) {
                    throw e;
                }
                problems.add(
                        "Skipping an API-managed subscription that is invalid on this instance: " + e.getMessage());
                usable = usable.excluding(invalid.get());
            }
        }
    }

    private Subscriptions readFile(ManagedSubscriptions managed, List<String> problems)
            throws InvalidSubscriptionsException {
        try {
            Subscriptions valid = file.read(managed);
            legacyAllowed = false;
            return valid;
        } catch (InvalidSubscriptionsException error) {
            if (!legacyAllowed) {
                throw error;
            }
            try {
                Subscriptions legacy = file.readLegacy(managed);
                problems.add(
                        error.getMessage()
                                + ". Until this is fixed, aliases are read as plain text and everything after the first --- line is ignored, so notifications may be missed.");
                return legacy;
            } catch (InvalidSubscriptionsException legacyError) {
                throw managed.nameIn(legacyError.field()).isPresent() ? legacyError : error;
            }
        }
    }
}

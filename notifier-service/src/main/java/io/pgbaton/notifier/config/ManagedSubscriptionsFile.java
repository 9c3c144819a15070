package io.pgbaton.notifier.config;

import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A local copy of the API-managed subscriptions, for starting while the history database is unavailable. It
/// contains references to secrets, never their values.
final class ManagedSubscriptionsFile {

    private static final Logger LOG = LoggerFactory.getLogger(ManagedSubscriptionsFile.class);
    private static final String NAME = "subscriptions-made-by-rest.json";

    private final Path file;

    ManagedSubscriptionsFile(Path directory) {
        this.file = directory.resolve(NAME);
    }

    ManagedSubscriptions read() {
        try {
            return ManagedSubscriptions.fromJson(Files.readString(file)).orElseGet(() -> {
                LOG.warn(
                        "Failed to parse {}; API-managed subscriptions are inactive until the history database is available",
                        file);
                return ManagedSubscriptions.NONE;
            });
        } catch (NoSuchFileException e) {
            return ManagedSubscriptions.NONE;
        } catch (IOException e) {
            LOG.warn("Failed to read {}: {}", file, e.toString());
            return ManagedSubscriptions.NONE;
        }
    }

    /// Replaces the file atomically.
    void write(ManagedSubscriptions subscriptions) {

        try {
            AtomicFiles.replace(file, subscriptions.toJson());

        } catch (IOException e) {
            LOG.warn(
                    "Failed to write {}: {}. API-managed subscriptions will be missing if the notifier restarts while the"
                            + " history database is unavailable. Set pgbaton.notifier.state to a writable directory",
                    file,
                    e.toString());
        }
    }
}

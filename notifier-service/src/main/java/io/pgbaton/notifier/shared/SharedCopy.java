package io.pgbaton.notifier.shared;

import io.pgbaton.notifier.config.SharedSubscriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A local copy of the API-managed subscriptions, for starting while the history database is unavailable. It
/// contains references to secrets, never their values.
final class SharedCopy {

    private static final Logger LOG = LoggerFactory.getLogger(SharedCopy.class);
    private static final String NAME = "subscriptions-made-by-rest.json";

    private final Path file;

    SharedCopy(Path folder) {
        this.file = folder.resolve(NAME);
    }

    SharedSubscriptions read() {
        try {
            return SharedText.read(Files.readString(file)).orElseGet(() -> {
                LOG.warn(
                        "Failed to parse {}; API-managed subscriptions are inactive until the history database is available",
                        file);
                return SharedSubscriptions.NONE;
            });
        } catch (NoSuchFileException e) {
            return SharedSubscriptions.NONE;
        } catch (IOException e) {
            LOG.warn("Failed to read {}: {}", file, e.toString());
            return SharedSubscriptions.NONE;
        }
    }

    /// Replaces the file atomically.
    void write(SharedSubscriptions subscriptions) {
        Path fresh = file.resolveSibling(NAME + ".new");
        try {
            Files.writeString(fresh, SharedText.write(subscriptions));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to write {}: {}. API-managed subscriptions will be missing if the notifier restarts while the"
                            + " history database is unavailable. Set pgbaton.notifier.state to a writable directory",
                    file,
                    e.toString());
        }
    }
}

package io.pgbaton.agent.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `installation` file in the state directory: the agent's permanent installation ID, and a number that
/// increases with every start (rule D2). The identity belongs to the directory, not to the configuration file.
final class InstallationFile {

    private static final Logger LOG = LoggerFactory.getLogger(InstallationFile.class);
    private static final String NAME = "installation";

    private InstallationFile() {}

    record Start(String installation, long number) {}

    /// Numbers this start, using the current time if that is higher than the last number. Starts therefore stay
    /// distinct even with a restored state directory, or with a full disk, which must not prevent the agent from
    /// starting.
    static Start next(Path directory) {
        Path file = directory.resolve(NAME);
        Start previous = read(file);
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        Start next = new Start(previous.installation, Math.max(previous.number + 1, now));
        try {
            write(directory, next);
        } catch (IOException e) {
            LOG.error("Failed to write {}: {}", file, e.getMessage());
        }
        return next;
    }

    static Start last(Path directory) {
        return read(directory.resolve(NAME));
    }

    static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    static void write(Path directory, Start start) throws IOException {
        DurableFiles.replace(directory.resolve(NAME), start.installation + " " + start.number + "\n");
    }

    private static Start read(Path file) {
        try {
            String[] fields =
                    Files.exists(file) ? Files.readString(file).strip().split(" ") : new String[0];
            if (fields.length == 2 && fields[0].matches("[0-9a-f]{16}") && fields[1].matches("[0-9]{1,18}")) {
                return new Start(fields[0], Long.parseLong(fields[1]));
            }
        } catch (IOException e) {
            LOG.error("Failed to read {}: {}", file, e.getMessage());
        }
        return new Start(UUID.randomUUID().toString().replace("-", "").substring(0, 16), 0);
    }
}

package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.nio.file.Path;
import java.util.Optional;

/// The parameters of one soak. `faults` is a minimum, because the last round is completed.
public record SoakOptions(
        long seed, int faults, SoakMode mode, PostgresBinaries postgres, int megabytes, Optional<Path> oldAgent) {

    public SoakOptions {
        if (faults < 1) {
            throw new FleetException("--faults must be at least 1, not " + faults);
        }
        if (megabytes < 1) {
            throw new FleetException("--size must be at least 1, not " + megabytes);
        }
    }

    /// Returns the command that repeats this schedule.
    public String command() {
        return "./bench soak --seed " + seed + " --faults " + faults + " --mode " + mode + " --postgres "
                + postgres.majorVersion() + " --size " + megabytes
                + oldAgent.map(directory -> " --old-agent " + directory).orElse("");
    }
}

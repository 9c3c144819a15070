package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that this machine supports simulated hosts.
public final class HostRequirements {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

    private HostRequirements() {}

    /// Returns what is missing and how to fix it, or empty if nothing is missing.
    public static Optional<String> missing() {
        if (!ExternalCommand.run(COMMAND_TIMEOUT, List.of("id", "-u")).strip().equals("0")) {
            return Optional.of("hosts in network namespaces require root: run this as root, for example in a container"
                    + " or a virtual machine (nothing outside the namespaces is changed)");
        }
        List<String> absent = Stream.of("ip", "nft", "nsenter", "setpriv")
                .filter(program -> !isInstalled(program))
                .toList();
        if (!absent.isEmpty()) {
            return Optional.of("hosts in network namespaces require " + String.join(", ", absent)
                    + ": install the packages iproute2, nftables and util-linux");
        }
        ExternalCommand.Result trial =
                ExternalCommand.tryToRun(COMMAND_TIMEOUT, List.of("unshare", "--net", "nft", "list", "ruleset"));
        return trial.status() == 0
                ? Optional.empty()
                : Optional.of("this system does not allow network namespaces with packet filters: "
                        + trial.output().strip());
    }

    static void require() {
        missing().ifPresent(reason -> {
            throw new FleetException(reason);
        });
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv()
                        .getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin")
                        .split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}

package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// pgbench with 8 clients at full speed, on the client's host.
public final class PgbenchLoad implements AutoCloseable {

    private final HostFleet hosts;
    private @Nullable Process pgbench;

    public PgbenchLoad(HostFleet hosts) {
        this.hosts = hosts;
    }

    /// pgbench does not reconnect, and would wait for a lost host indefinitely.
    public void restartOn(NodePlan primary) {
        close();
        List<String> command = new ArrayList<>(hosts.client().namespace().commandPrefix());
        command.addAll(new PgbenchDatabase(hosts.fleet())
                .command(
                        primary,
                        Secrets.APP,
                        "pgbench",
                        "--no-vacuum",
                        "--client=8",
                        "--time=3600",
                        "--progress=1",
                        "--progress-timestamp"));
        try {
            pgbench = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            hosts.fleet().folder().root().resolve("pgbench.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new FleetException("Failed to start pgbench: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        if (pgbench != null) {
            pgbench.destroyForcibly();
        }
    }
}

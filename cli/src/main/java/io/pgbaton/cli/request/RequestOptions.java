package io.pgbaton.cli.request;

import io.pgbaton.cli.session.WaitSeconds;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options shared by all commands that submit a request to the failover service.
public final class RequestOptions {

    @Option(
            names = "--dry-run",
            description = "Check the preconditions and show what would happen, without changing anything")
    private boolean dryRun;

    @Option(
            names = {"-w", "--wait"},
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = WaitSeconds.USE_DEFAULT,
            converter = WaitSeconds.class,
            description = "Seconds to wait for completion; the request keeps running after that")
    private @Nullable Integer waitSeconds;

    @Option(names = "--json", description = "Print the final status as JSON instead of each step")
    private boolean json;

    /// Returns the options with which a nested request only checks its preconditions and prints nothing.
    public static RequestOptions silentDryRun() {
        RequestOptions options = new RequestOptions();
        options.dryRun = true;
        options.json = true;
        return options;
    }

    public boolean isDryRun() {
        return dryRun;
    }

    public boolean isJson() {
        return json;
    }

    public Duration timeout(Duration defaultTimeout) {
        return waitSeconds == null || waitSeconds < 0 ? defaultTimeout : Duration.ofSeconds(waitSeconds);
    }
}

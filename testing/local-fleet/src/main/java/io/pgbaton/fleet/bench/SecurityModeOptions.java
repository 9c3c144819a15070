package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import picocli.CommandLine.Option;

/// Options that select whether a benchmark measures a secured or an insecure fleet.
final class SecurityModeOptions {

    @Option(names = "--secure", description = "use certificates, signatures, TLS and authentication (default)")
    private boolean secure;

    @Option(names = "--insecure", description = "disable all security features")
    private boolean insecure;

    boolean secured() {
        if (secure && insecure) {
            throw new FleetException("--secure cannot be combined with --insecure");
        }
        return !insecure;
    }

    boolean isSpecified() {
        return secure || insecure;
    }
}

package io.pgbaton.fleet.bench;

import java.util.List;
import picocli.CommandLine.Option;

/// Options that select whether a benchmark measures a secured fleet, an insecure fleet or both.
public final class SecurityModeOptions {

    @Option(names = "--secure", description = "use certificates, signatures, TLS and authentication (default)")
    private boolean secure;

    @Option(names = "--insecure", description = "disable all security features")
    private boolean insecure;

    @Option(names = "--both", description = "measure both modes and report the difference")
    private boolean both;

    public boolean comparesBoth() {
        return both || (secure && insecure);
    }

    /// Returns, for each fleet to measure, whether it is secured.
    public List<Boolean> secured() {
        return comparesBoth() ? List.of(false, true) : List.of(!insecure);
    }

    /// Whether any of the options was given.
    public boolean isSpecified() {
        return both || secure || insecure;
    }
}

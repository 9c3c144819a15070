package io.pgbaton.monitor.web;

import io.pgbaton.service.listen.SafetyWarnings;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Values that every page needs, including the WebJar paths of its libraries. Nothing is loaded from external
/// hosts.
@Singleton
public class Assets {

    private final String htmx;
    private final String htmxSse;
    private final String uplot;
    private final String uplotCss;
    private final List<String> warnings;
    private final String run = Long.toString(System.currentTimeMillis(), 36);

    Assets(
            @ConfigProperty(name = "pgbaton.web.htmx") String htmx,
            @ConfigProperty(name = "pgbaton.web.htmx-sse") String htmxSse,
            @ConfigProperty(name = "pgbaton.web.uplot") String uplot,
            @ConfigProperty(name = "pgbaton.web.uplot-css") String uplotCss,
            SafetyWarnings safety) {
        this.htmx = htmx;
        this.htmxSse = htmxSse;
        this.uplot = uplot;
        this.uplotCss = uplotCss;
        this.warnings = safety.lines();
    }

    public String htmx() {
        return htmx;
    }

    public String htmxSse() {
        return htmxSse;
    }

    public String uplot() {
        return uplot;
    }

    public String uplotCss() {
        return uplotCss;
    }

    /// Returns the security warnings shown at the top of every page.
    public List<String> warnings() {
        return warnings;
    }

    /// Returns the ID of this monitor process. A page served by a different process reloads itself.
    public String run() {
        return run;
    }
}

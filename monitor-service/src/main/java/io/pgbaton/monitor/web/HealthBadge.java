package io.pgbaton.monitor.web;

import io.pgbaton.contracts.fleet.ClusterStatus;
import java.util.Arrays;
import java.util.Locale;

/// How the web UI displays a cluster's health, worst first. Each has a label and an icon so that color is not the
/// only cue.
public enum HealthBadge {
    HALTED("Action required", "octagon"),
    DOWN("Down", "cross"),
    FAILING_OVER("Failing over", "swap"),
    DEGRADED("Degraded", "triangle"),
    OK("Healthy", "check");

    private final String word;
    private final String sign;

    HealthBadge(String word, String sign) {
        this.word = word;
        this.sign = sign;
    }

    public static HealthBadge of(ClusterStatus.Health health) {
        return Arrays.stream(values())
                .filter(shown -> shown.name().equals(health.name()))
                .findFirst()
                .orElseThrow();
    }

    public String word() {
        return word;
    }

    /// Returns the icon's ID in the SVG sprite.
    public String sign() {
        return sign;
    }

    /// Returns the name used in CSS classes and data attributes.
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

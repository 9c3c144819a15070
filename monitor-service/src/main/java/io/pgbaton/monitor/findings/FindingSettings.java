package io.pgbaton.monitor.findings;

import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.check.FindingKind;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads the finding thresholds and their overrides from `pgbaton.findings.NAME`.
final class FindingSettings {

    private static final String PREFIX = "pgbaton.findings";

    private FindingSettings() {}

    @Produces
    @Singleton
    static FindingThresholds limits(SmallRyeConfig config) {
        return parse(
                config.getOptionalValues(PREFIX, String.class, String.class).orElse(Map.of()));
    }

    static FindingThresholds parse(Map<String, String> settings) {
        Map<String, FindingKind> kinds =
                Diagnosis.kinds().stream().collect(Collectors.toMap(FindingKind::name, kind -> kind));
        Map<String, List<FindingThresholds.Rule>> rules = new HashMap<>();
        settings.forEach((name, text) -> {
            FindingKind kind = kinds.get(name.replace('-', '_'));
            if (kind == null) {
                throw new ConfigurationException(
                        PREFIX + "." + name + ": unknown finding; see docs/reference/findings.md for the valid names");
            }
            try {
                rules.put(
                        kind.name(), FindingThresholds.parse(text, kind.limit().map(FindingKind.Threshold::quantity)));
            } catch (IllegalArgumentException e) {
                throw new ConfigurationException(PREFIX + "." + name + ": " + e.getMessage());
            }
        });
        return new FindingThresholds(rules);
    }
}

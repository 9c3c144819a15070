package io.pgbaton.contracts.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.conf.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The settings in which one cluster differs from the configuration of the agents and the failover service.
///
/// @param values the values by [PolicySetting#word]
/// @param formerLeaseMillis set from a change of the lease until every earlier renewal has expired. It is the longest
///     earlier value, or zero if that was the default (rule L11).
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PolicyOverrides(
        Map<String, String> values, @Nullable Long formerLeaseMillis) {

    public static final PolicyOverrides NONE = new PolicyOverrides(Map.of(), null);

    public PolicyOverrides {
        values = values == null || values.isEmpty()
                ? Map.of()
                : Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public Optional<String> get(PolicySetting setting) {
        return Optional.ofNullable(values.get(setting.word()));
    }

    public Optional<Duration> duration(PolicySetting setting) {
        return get(setting).flatMap(Units::duration);
    }

    public Optional<Long> maximumLag() {
        return get(PolicySetting.MAXIMUM_LAG).flatMap(Units::bytes);
    }

    /// Whether only the required number of standbys is synchronous, instead of a quorum of all.
    public boolean selectsByPriority() {
        return get(PolicySetting.SYNCHRONOUS_SELECTION)
                .filter("priority"::equals)
                .isPresent();
    }

    /// The default covers three failed health checks at intervals of three seconds.
    public Duration drainTime() {
        return duration(PolicySetting.DRAIN_TIME).orElse(Duration.ofSeconds(10));
    }

    public List<String> permanentSlots() {
        return get(PolicySetting.PERMANENT_SLOTS)
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
    }

    public Optional<MaintenanceWindow> maintenanceWindow() {
        return get(PolicySetting.MAINTENANCE_WINDOW).map(MaintenanceWindow::parse);
    }

    public boolean copiesMemberSlots() {
        return get(PolicySetting.COPY_MEMBER_SLOTS).filter("on"::equals).isPresent();
    }

    /// Returns the lease that a primary uses under this policy.
    public long leaseMillis(long configured) {
        return duration(PolicySetting.LEASE).map(Duration::toMillis).orElse(configured);
    }

    /// Returns the longest lease that the primary may hold, whichever view it has adopted.
    public long longestLeaseMillis(long configured) {
        long current = leaseMillis(configured);
        return formerLeaseMillis == null ? current : Math.max(current, Math.max(formerLeaseMillis, configured));
    }

    /// A reset of `synchronous_mode` also resets `synchronous_minimum`, which qualifies the mode.
    public PolicyOverrides changed(Map<String, String> set, List<String> unset) {
        Map<String, String> next = new TreeMap<>(values);
        unset.forEach(next::remove);
        if (unset.contains(PolicySetting.SYNCHRONOUS_MODE.word())) {
            next.remove(PolicySetting.SYNCHRONOUS_MINIMUM.word());
        }
        next.putAll(set);
        PolicyOverrides changed = new PolicyOverrides(next, formerLeaseMillis);
        return changed.leaseMillis(0) == leaseMillis(0) ? changed : new PolicyOverrides(next, longestLeaseMillis(0));
    }
}

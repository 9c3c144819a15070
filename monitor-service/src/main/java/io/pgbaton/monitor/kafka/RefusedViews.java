package io.pgbaton.monitor.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.service.SignatureAlarm;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Reports views with invalid signatures, because only the monitor reads that topic. The failover service reports
/// them for all other topics.
@ApplicationScoped
class RefusedViews {

    private final SignatureAlarm alarm;
    private final LiveFleet fleet;

    RefusedViews(SignatureAlarm alarm, LiveFleet fleet) {
        this.alarm = alarm;
        this.fleet = fleet;
    }

    void begin(@Observes StartupEvent started) {
        alarm.tellOf((topic, cluster) ->
                topic.equals(Topic.VIEWS.topicName()) && fleet.now(cluster).isPresent());
    }
}

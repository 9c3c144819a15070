package io.pgbaton.monitor.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.service.SignatureViolationReporter;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Reports views with invalid signatures, because only the monitor reads that topic. The failover service reports
/// them for all other topics.
@ApplicationScoped
class ForgedViewReporter {

    private final SignatureViolationReporter alarm;
    private final LiveFleet fleet;

    ForgedViewReporter(SignatureViolationReporter alarm, LiveFleet fleet) {
        this.alarm = alarm;
        this.fleet = fleet;
    }

    void start(@Observes StartupEvent started) {
        alarm.enableEvents((topic, cluster) -> topic.equals(Topic.VIEWS.topicName())
                && fleet.includingRemoved(cluster).isPresent());
    }
}

package io.pgbaton.failover.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.service.SignatureViolationReporter;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Ensures that only one instance reports rejected records: the owner of their cluster, once the cluster is
/// registered.
@ApplicationScoped
class RefusedRecordsEvents {

    private final SignatureViolationReporter alarm;
    private final FailoverService service;

    RefusedRecordsEvents(SignatureViolationReporter alarm, FailoverService service) {
        this.alarm = alarm;
        this.service = service;
    }

    void start(@Observes StartupEvent started) {
        alarm.enableEvents((_, cluster) -> service.thread().owns(cluster) && isRegistered(cluster));
    }

    private boolean isRegistered(ClusterId cluster) {
        return service.thread()
                .fleet()
                .flatMap(fleet -> fleet.stateOf(cluster))
                .filter(state -> state.view().version() > 0)
                .isPresent();
    }
}

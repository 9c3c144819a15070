package io.pgbaton.monitor.kafka;

import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KeptAdmin;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that no failover service is connected to Kafka. Their consumer group then has no members, whether they are
/// stopped, stalled or cut off.
@ApplicationScoped
class FailoverServiceWatch {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverServiceWatch.class);
    private static final String GROUP = "pgbaton-failover";
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /// The restart of a single service takes fewer checks.
    private static final int CHECKS = 4;

    private final KeptAdmin admin;
    private final LiveFleet fleet;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("failover-service-watch").unstarted(this::run);
    private boolean warned;

    FailoverServiceWatch(ReaderStatus reader, LiveFleet fleet) {
        this.admin = new KeptAdmin(ClientSettings.admin(reader.bus(), "pgbaton-monitor-failover"));
        this.fleet = fleet;
    }

    void start(@Observes StartupEvent started) {
        thread.start();
    }

    void stop(@Observes ShutdownEvent stopping) {
        thread.interrupt();
        admin.close();
    }

    private void run() {
        int empty = 0;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(INTERVAL);
                Optional<Boolean> members = hasMembers();
                if (members.isPresent()) {
                    empty = members.get() ? 0 : Math.min(empty + 1, CHECKS);
                    fleet.withoutFailoverService(empty == CHECKS);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns empty if Kafka does not respond. The state of every cluster is then unknown anyway.
    private Optional<Boolean> hasMembers() throws InterruptedException {
        try {
            return Optional.of(admin.get().describeConsumerGroups(List.of(GROUP)).all().get().values().stream()
                    .anyMatch(group -> !group.members().isEmpty()));
        } catch (ExecutionException | KafkaException e) {
            if (e.getCause() instanceof GroupAuthorizationException && !warned) {
                warned = true;
                LOG.warn(
                        "Cannot check whether a failover service is running: Kafka denies Describe on the group {}. Run `pgbaton security kafka --apply`.",
                        GROUP);
            }
            // Kafka deletes a group that has been empty for a while.
            return Optional.of(false).filter(_ -> e.getCause() instanceof GroupIdNotFoundException);
        }
    }
}

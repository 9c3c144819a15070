package io.pgbaton.notifier.operate;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.notifier.answering.Answering;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.StableId;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Acknowledges incidents by publishing an event. The instance that owns the cluster's partition applies it, which
/// stops the escalation. For clusters listed in `acknowledge-failovers` it also acknowledges the failover, so that
/// the next one does not have to wait.
public record TakingOn(Operations operations) {

    private static final Logger LOG = LoggerFactory.getLogger(TakingOn.class);

    /// The maximum clock skew between this host and external services.
    private static final Duration CLOCKS_APART = Duration.ofSeconds(30);

    /// The result of a callback.
    public sealed interface Result {}

    public record Stranger() implements Result {}

    /// The IDs of the acknowledged incidents, which may be none.
    public record Done(List<String> incidents) implements Result {}

    /// Publishing to Kafka failed, so the caller should retry.
    public record NotNow(String why) implements Result {}

    /// Handles a callback for receivers of the given type, such as `pagerduty`.
    public Result hear(String kind, Answering.Call call, Instant now) throws LogUnavailable {
        for (Endpoint endpoint :
                operations.subscriptions().get().directory().endpoints().values()) {
            if (endpoint instanceof Answering answering
                    && endpoint.target().kind().equals(kind)) {
                switch (answering.hear(call, now)) {
                    case Answering.Stranger _ -> {
                        // Another receiver's key may match.
                    }
                    case Answering.Nothing _ -> {
                        return new Done(List.of());
                    }
                    case Answering.TakenOn taken -> {
                        return take(taken, endpoint.target());
                    }
                }
            }
        }
        return new Stranger();
    }

    private Result take(Answering.TakenOn taken, Target by) throws LogUnavailable {
        List<String> done = new ArrayList<>();
        for (Incident incident : meant(taken, by)) {
            AttemptOutcome outcome = take(incident, taken.by());
            if (outcome instanceof AttemptOutcome.Failed failed) {
                return new NotNow(failed.reply());
            }
            if (outcome instanceof AttemptOutcome.Delivered) {
                done.add(incident.id());
            }
        }
        return new Done(done);
    }

    /// Finds the acknowledged incidents by ID or by key, ignoring any that started after the acknowledgment. For a
    /// grouped alert it returns all incidents that the receiver was notified of.
    private List<Incident> meant(Answering.TakenOn taken, Target by) throws LogUnavailable {
        IncidentTable incidents = operations.incidents();
        if (taken.incident().equals(IncidentKey.MANY.text())) {
            return incidents.toldTo(by).stream()
                    .filter(incident -> isMeant(incident, taken))
                    .toList();
        }
        Optional<Incident> byId = incidents.find(taken.incident());
        if (byId.isPresent()) {
            return List.of(byId.get());
        }
        return incidents.latest(taken.incident().split("/", 2)[0]).stream()
                .filter(incident -> incident.key().text().equals(taken.incident()) && isMeant(incident, taken))
                .toList();
    }

    private static boolean isMeant(Incident incident, Answering.TakenOn taken) {
        return !incident.course().since().isAfter(taken.at().plus(CLOCKS_APART));
    }

    /// Acknowledges an incident. The outcome is `Refused` if it is already acknowledged or resolved.
    public AttemptOutcome take(Incident incident, String by) {
        boolean lifts = liftsWait(incident);
        AttemptOutcome told = incident.status() == Incident.Status.OPEN
                ? tell(incident, by)
                : new AttemptOutcome.Refused("The incident is already " + incident.status().wireName());
        if (!lifts || told instanceof AttemptOutcome.Failed) {
            return told;
        }
        LOG.info("{} acknowledged the failover of {}", by, incident.key().cluster());
        return operations.transport().ways().records().ask(request(incident, by));
    }

    private AttemptOutcome tell(Incident incident, String by) {
        ClusterEvent event = incident.event(
                EventKind.INCIDENT_ACKNOWLEDGED,
                UUID.randomUUID().toString(),
                Instant.now(),
                by + " acknowledged this incident: " + incident.latest().outcome().details(),
                Map.of("by", by));
        return operations.transport().ways().records().write(Topic.EVENTS.topicName(), event);
    }

    /// Whether the cluster opted in, and a failover either completed or is blocked by the minimum failover
    /// interval.
    private boolean liftsWait(Incident incident) {
        ClusterEvent latest = incident.latest();
        boolean waits =
                latest.knownKind().filter(EventKind.FAILOVER_REFUSED::equals).isPresent()
                        && Reason.FAILED_OVER_LATELY
                                .name()
                                .equals(latest.outcome().data().get("reason"));
        boolean was =
                latest.knownKind().filter(EventKind.FAILOVER_PROMOTE::equals).isPresent();
        return (waits || was)
                && operations.subscriptions().get().acknowledgedFailovers().stream()
                        .anyMatch(glob -> glob.matches(incident.key().cluster().name()));
    }

    /// Builds a request whose ID depends only on the failover, so that repeating it is idempotent.
    private static Request request(Incident incident, String by) {
        return new Request(
                new RequestId(
                        StableId.of("ack_", incident.id(), incident.latest().id())),
                incident.key().cluster(),
                new Request.Asked(by, Instant.now(), false),
                new Request.Acknowledge());
    }
}

package io.pgbaton.notifier.delivery;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.StableId;

/// The delivery of one event to one receiver. `id` depends only on the event, the subscription and the receiver, so
/// receivers can use it to deduplicate.
public record Delivery(String id, Notice notice, String subscription, ReceiverId target) {

    private static final String PREFIX = "dlv_";

    public static Delivery of(Notice notice, String subscription, ReceiverId target) {
        String id = StableId.of(PREFIX, notice.event().id(), subscription, target.toString());
        return new Delivery(id, notice, subscription, target);
    }

    public ClusterEvent event() {
        return notice.event();
    }

    public OrderingKey lane() {
        return new OrderingKey(event().cluster(), target);
    }
}

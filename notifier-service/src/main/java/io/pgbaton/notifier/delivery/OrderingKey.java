package io.pgbaton.notifier.delivery;

import io.pgbaton.contracts.id.ClusterId;

/// The unit of ordering: deliveries for one cluster to one receiver are sent in order.
public record OrderingKey(ClusterId cluster, ReceiverId target) {

    /// An odd multiplier with well-mixed bits. Names with numeric suffixes have adjacent hash codes, so a plain sum
    /// would put most of a fleet's lanes into the same buckets.
    private static final int SPREAD = 0x9E3779B1;

    @Override
    public int hashCode() {
        return cluster.hashCode() * SPREAD + target.hashCode();
    }
}

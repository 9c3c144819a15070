package io.pgbaton.agent.kafka;

/// Decides when to replace the producer after the control hosts have changed. A Kafka client knows only the brokers
/// that were running last, and a restored control plane can be on another host.
final class BrokerListWatch {

    /// Longer than Kafka needs to replace a lost broker.
    private static final long OUTAGE_MILLIS = 30_000;

    private String servers;
    private boolean changed;

    BrokerListWatch(String servers) {
        this.servers = servers;
    }

    /// Returns true at most once for each change, and only during an outage.
    boolean shouldReconnect(String current, long ackAgeMillis) {
        changed |= !current.equals(servers);
        servers = current;
        if (!changed || ackAgeMillis < OUTAGE_MILLIS) {
            return false;
        }
        changed = false;
        return true;
    }
}

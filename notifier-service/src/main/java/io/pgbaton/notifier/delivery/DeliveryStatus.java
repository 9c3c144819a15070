package io.pgbaton.notifier.delivery;

/// The status of a delivery in the delivery log.
public enum DeliveryStatus {
    /// Pending and claimed by this instance, which holds it in memory.
    HERE("pending"),
    /// Pending and unclaimed.
    ANYWHERE("pending"),
    DELIVERED("delivered"),
    /// Failed permanently and written to the dead-letter topic.
    DEAD("dead"),
    /// Suppressed when it became due.
    WITHHELD("withheld");

    private final String state;

    DeliveryStatus(String state) {
        this.state = state;
    }

    /// Returns the value used in the table and the REST API.
    public String state() {
        return state;
    }
}

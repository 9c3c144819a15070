package io.pgbaton.fleet.plan;

/// One instance of a service. Only the failover service may have several, which divide the partitions among them.
public record ServiceInstance(ServiceKind service, int number) {

    /// The port and address offset of the second and later instances.
    private static final int EXTRA_INSTANCE_OFFSET = 50;

    public static ServiceInstance first(ServiceKind service) {
        return new ServiceInstance(service, 1);
    }

    /// Returns a name such as `failover` or `failover-2`.
    public String name() {
        return number == 1 ? service.program() : service.program() + "-" + number;
    }

    /// Returns the instance name in its certificate, such as `s1`.
    public String identity() {
        return "s" + number;
    }

    public int port(FleetPlan plan) {
        return plan.basePort() + offset();
    }

    public String host(FleetPlan plan) {
        return plan.addresses().host(offset());
    }

    public String url(FleetPlan plan) {
        String scheme = plan.secured() && plan.isOnNetwork() ? "https://" : "http://";
        return scheme + host(plan) + ":" + port(plan);
    }

    private int offset() {
        return number == 1 ? service.offset() : EXTRA_INSTANCE_OFFSET + number;
    }
}

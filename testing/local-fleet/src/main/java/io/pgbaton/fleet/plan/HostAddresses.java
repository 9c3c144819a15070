package io.pgbaton.fleet.plan;

/// The addresses of a fleet's components: either all on loopback, or one host each. `network` is the first three
/// octets of a /24 network, such as `10.86.0`, or empty for loopback.
public record HostAddresses(String network) {

    public static final HostAddresses LOOPBACK = new HostAddresses("");

    private static final int FIRST_BROKER = 10;
    private static final int FIRST_NODE = 100;

    public String broker(int number) {
        return host(FIRST_BROKER + number);
    }

    /// The range has room for ten clusters of ten nodes.
    String node(int cluster, int number) {
        return host(FIRST_NODE + 10 * cluster + number);
    }

    /// Returns the address with the given last octet.
    public String host(int last) {
        return isLoopback() ? "127.0.0.1" : network + "." + last;
    }

    /// Returns the value for `listen_addresses`. A simulated host has only one address, so it can use the wildcard.
    public String listen() {
        return isLoopback() ? "127.0.0.1" : "*";
    }

    /// Returns the CIDR range of all clients, including those on a server's own host.
    public String clients() {
        return isLoopback() ? "127.0.0.1/32" : network + ".0/24";
    }

    boolean isLoopback() {
        return network.isEmpty();
    }
}

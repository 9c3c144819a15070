package io.pgbaton.fleet.hosts;

/// A simulated host. `port` is the name of its interface on the bridge.
public record NetworkHost(String name, String address, NetworkNamespace namespace, String port) {}

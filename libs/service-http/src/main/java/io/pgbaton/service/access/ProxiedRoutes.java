package io.pgbaton.service.access;

/// Routes that this service proxies to another service, which audits them.
public interface ProxiedRoutes {

    boolean contains(String path);
}

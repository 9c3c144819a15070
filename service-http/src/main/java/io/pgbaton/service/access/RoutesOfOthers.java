package io.pgbaton.service.access;

/// Routes that this service proxies to another service, which audits them.
public interface RoutesOfOthers {

    boolean has(String path);
}

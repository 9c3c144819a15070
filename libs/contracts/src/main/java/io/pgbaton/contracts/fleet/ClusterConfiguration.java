package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.ClusterParameters;

/// An element of the response of `GET /api/v1/parameters`.
public record ClusterConfiguration(ClusterId cluster, ClusterParameters parameters) {}

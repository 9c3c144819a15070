package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.ClientAccess;

/// An element of the response of `GET /api/v1/hba`.
public record ClusterAccess(ClusterId cluster, ClientAccess access) {}

package io.pgbaton.cli.request;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;

/// A request to the failover service.
///
/// @param name the description used in messages
/// @param defaultTimeout how long to wait if `--wait` does not specify a value
public record OperatorRequest(String name, ClusterId cluster, Request.Wish action, Duration defaultTimeout) {}

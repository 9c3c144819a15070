/// The agent's HTTP endpoints for load balancers, Prometheus and other agents.
@NullMarked
package io.pgbaton.agent.http;

import org.jspecify.annotations.NullMarked;

/// The agent's HTTP server, and its endpoints for load balancers, Prometheus and other agents.
@NullMarked
package io.pgbaton.agent.http;

import org.jspecify.annotations.NullMarked;

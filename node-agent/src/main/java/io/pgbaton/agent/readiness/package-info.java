/// Measures how ready the server is to change roles.
@NullMarked
package io.pgbaton.agent.readiness;

import org.jspecify.annotations.NullMarked;

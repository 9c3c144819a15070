@NullMarked
package io.pgbaton.agent.state;

import org.jspecify.annotations.NullMarked;

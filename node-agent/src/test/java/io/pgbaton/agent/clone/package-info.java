@NullMarked
package io.pgbaton.agent.clone;

import org.jspecify.annotations.NullMarked;

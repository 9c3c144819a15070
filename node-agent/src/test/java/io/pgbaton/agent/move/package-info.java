@NullMarked
package io.pgbaton.agent.move;

import org.jspecify.annotations.NullMarked;

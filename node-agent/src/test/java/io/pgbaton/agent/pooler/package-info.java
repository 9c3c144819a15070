@NullMarked
package io.pgbaton.agent.pooler;

import org.jspecify.annotations.NullMarked;

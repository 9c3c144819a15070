@NullMarked
package io.pgbaton.agent.decide;

import org.jspecify.annotations.NullMarked;

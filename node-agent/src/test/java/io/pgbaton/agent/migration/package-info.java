@NullMarked
package io.pgbaton.agent.migration;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.pgbaton.agent.migration.assess;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.pgbaton.agent.archive;

import org.jspecify.annotations.NullMarked;

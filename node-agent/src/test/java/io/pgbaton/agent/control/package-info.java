@NullMarked
package io.pgbaton.agent.control;

import org.jspecify.annotations.NullMarked;

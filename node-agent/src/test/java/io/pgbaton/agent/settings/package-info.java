@NullMarked
package io.pgbaton.agent.settings;

import org.jspecify.annotations.NullMarked;

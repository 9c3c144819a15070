@NullMarked
package io.pgbaton.fleet.chaos.mistake;

import org.jspecify.annotations.NullMarked;

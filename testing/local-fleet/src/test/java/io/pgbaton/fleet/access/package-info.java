@NullMarked
package io.pgbaton.fleet.access;

import org.jspecify.annotations.NullMarked;

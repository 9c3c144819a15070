@NullMarked
package io.pgbaton.fleet.chaos.security;

import org.jspecify.annotations.NullMarked;

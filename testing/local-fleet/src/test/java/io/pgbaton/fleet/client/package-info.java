@NullMarked
package io.pgbaton.fleet.client;

import org.jspecify.annotations.NullMarked;

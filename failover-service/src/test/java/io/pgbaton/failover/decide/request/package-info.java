@NullMarked
package io.pgbaton.failover.decide.request;

import org.jspecify.annotations.NullMarked;

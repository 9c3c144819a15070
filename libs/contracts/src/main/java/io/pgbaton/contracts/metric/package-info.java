/// Node metrics under the names that Patroni and postgres_exporter use.
@NullMarked
package io.pgbaton.contracts.metric;

import org.jspecify.annotations.NullMarked;

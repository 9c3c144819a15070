/// JUnit extensions that provide real Kafka brokers and PostgreSQL servers.
@NullMarked
package io.pgbaton.fleet.junit;

import org.jspecify.annotations.NullMarked;

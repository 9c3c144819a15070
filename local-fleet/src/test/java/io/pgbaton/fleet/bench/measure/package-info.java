@NullMarked
package io.pgbaton.fleet.bench.measure;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.pgbaton.contracts.conf;

import org.jspecify.annotations.NullMarked;

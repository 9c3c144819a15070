@NullMarked
package io.pgbaton.authority;

import org.jspecify.annotations.NullMarked;

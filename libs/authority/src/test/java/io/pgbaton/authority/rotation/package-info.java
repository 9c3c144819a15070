@NullMarked
package io.pgbaton.authority.rotation;

import org.jspecify.annotations.NullMarked;

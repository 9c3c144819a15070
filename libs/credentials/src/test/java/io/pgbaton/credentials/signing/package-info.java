@NullMarked
package io.pgbaton.credentials.signing;

import org.jspecify.annotations.NullMarked;

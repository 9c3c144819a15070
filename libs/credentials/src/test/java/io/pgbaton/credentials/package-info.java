@NullMarked
package io.pgbaton.credentials;

import org.jspecify.annotations.NullMarked;

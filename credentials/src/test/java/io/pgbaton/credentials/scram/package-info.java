@NullMarked
package io.pgbaton.credentials.scram;

import org.jspecify.annotations.NullMarked;

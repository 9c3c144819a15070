/// Operator requests and their status.
@NullMarked
package io.pgbaton.contracts.request;

import org.jspecify.annotations.NullMarked;

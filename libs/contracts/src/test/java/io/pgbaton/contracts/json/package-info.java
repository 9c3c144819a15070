/// Tests of the JSON wire format.
@NullMarked
package io.pgbaton.contracts.json;

import org.jspecify.annotations.NullMarked;

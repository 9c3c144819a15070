/// A mail server and a webhook receiver that store what they receive for inspection.
@NullMarked
package io.pgbaton.fleet.sink;

import org.jspecify.annotations.NullMarked;

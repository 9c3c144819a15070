/// How records on the bus are signed, and whose signature counts for what. What is not signed well is dropped before
/// any rule of the protocol looks at it.
@NullMarked
package io.pgbaton.credentials.record;

import org.jspecify.annotations.NullMarked;

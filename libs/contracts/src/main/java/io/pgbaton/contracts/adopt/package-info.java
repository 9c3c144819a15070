/// The survey of a repmgr installation. `pgbaton-agent --survey` prints it and `pgbaton adopt` reads it.
@NullMarked
package io.pgbaton.contracts.adopt;

import org.jspecify.annotations.NullMarked;

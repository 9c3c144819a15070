/// The `pgbaton OBJECT VERB` command line, modeled on repmgr's.
@NullMarked
package io.pgbaton.cli;

import org.jspecify.annotations.NullMarked;

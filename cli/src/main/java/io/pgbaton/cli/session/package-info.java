/// The context that every command runs in: global options, configuration, service clients and output streams.
@NullMarked
package io.pgbaton.cli.session;

import org.jspecify.annotations.NullMarked;

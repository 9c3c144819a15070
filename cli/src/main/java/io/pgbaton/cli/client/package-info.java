/// HTTP clients for the services and agents. Each uses the first configured address that responds.
@NullMarked
package io.pgbaton.cli.client;

import org.jspecify.annotations.NullMarked;

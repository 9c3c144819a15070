/// Commands that create and revoke access tokens.
@NullMarked
package io.pgbaton.cli.token;

import org.jspecify.annotations.NullMarked;

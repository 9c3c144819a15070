/// Closes the connections of revoked logins.
@NullMarked
package io.pgbaton.service.login.revoked;

import org.jspecify.annotations.NullMarked;

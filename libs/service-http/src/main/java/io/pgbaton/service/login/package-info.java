/// Authentication of HTTP callers, web UI sessions, login links and the auditing of access.
@NullMarked
package io.pgbaton.service.login;

import org.jspecify.annotations.NullMarked;

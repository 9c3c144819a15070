/// Single-use login links for the web UI.
@NullMarked
package io.pgbaton.service.login.link;

import org.jspecify.annotations.NullMarked;

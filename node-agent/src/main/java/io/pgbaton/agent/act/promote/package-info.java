/// Responds to elections and promotes the server when it is elected.
@NullMarked
package io.pgbaton.agent.act.promote;

import org.jspecify.annotations.NullMarked;

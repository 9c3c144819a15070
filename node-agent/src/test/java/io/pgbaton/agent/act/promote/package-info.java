/// Tests of elections and promotion.
@NullMarked
package io.pgbaton.agent.act.promote;

import org.jspecify.annotations.NullMarked;

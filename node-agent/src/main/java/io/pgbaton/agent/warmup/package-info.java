/// What is done once for nobody, so that its first time for somebody is quick.
@NullMarked
package io.pgbaton.agent.warmup;

import org.jspecify.annotations.NullMarked;

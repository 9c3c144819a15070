/// The steps of an operation that agents execute when they read them in the view.
@NullMarked
package io.pgbaton.agent.task;

import org.jspecify.annotations.NullMarked;

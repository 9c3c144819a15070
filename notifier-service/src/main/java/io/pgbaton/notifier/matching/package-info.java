/// Name patterns and label matchers.
@NullMarked
package io.pgbaton.notifier.matching;

import org.jspecify.annotations.NullMarked;

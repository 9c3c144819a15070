/// Building blocks for parsing the subscriptions file: nodes with locations, key definitions and secret references.
@NullMarked
package io.pgbaton.notifier.config.section;

import org.jspecify.annotations.NullMarked;

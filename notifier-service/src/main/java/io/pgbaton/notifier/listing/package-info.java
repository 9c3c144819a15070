/// Lists that are asked for page by page, the newest first.
@NullMarked
package io.pgbaton.notifier.listing;

import org.jspecify.annotations.NullMarked;

/// Where the hosts of receivers are, and whether the notifier may go there.
@NullMarked
package io.pgbaton.notifier.post.host;

import org.jspecify.annotations.NullMarked;

/// HTTP clients for receivers, with address checks against request forgery and limits on response size and time.
@NullMarked
package io.pgbaton.notifier.httpclient;

import org.jspecify.annotations.NullMarked;

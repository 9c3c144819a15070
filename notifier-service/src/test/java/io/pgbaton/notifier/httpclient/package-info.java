@NullMarked
package io.pgbaton.notifier.httpclient;

import org.jspecify.annotations.NullMarked;

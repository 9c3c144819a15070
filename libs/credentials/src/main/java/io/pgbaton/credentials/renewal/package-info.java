/// Enrollment and automatic certificate renewal through the failover service. The agent includes this package, so
/// it depends only on the JDK.
@NullMarked
package io.pgbaton.credentials.renewal;

import org.jspecify.annotations.NullMarked;

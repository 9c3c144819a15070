/// Reads and checks a service's properties file.
@NullMarked
package io.pgbaton.service.settings;

import org.jspecify.annotations.NullMarked;

/// Schema migrations for the services that use the history database.
@NullMarked
package io.pgbaton.service.jdbc;

import org.jspecify.annotations.NullMarked;

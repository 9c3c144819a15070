/// A cache that speeds up repeated SCRAM logins to PostgreSQL.
@NullMarked
package io.pgbaton.credentials.scram;

import org.jspecify.annotations.NullMarked;

/// What makes a login to PostgreSQL by SCRAM cheap the second time.
@NullMarked
package io.pgbaton.credentials.scram;

import org.jspecify.annotations.NullMarked;

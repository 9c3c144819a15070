/// Tests of access to the files in a data directory, other than `pg_wal`.
@NullMarked
package io.pgbaton.agent.postgres.files;

import org.jspecify.annotations.NullMarked;

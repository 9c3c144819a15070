/// Reads and writes the files of a data directory.
@NullMarked
package io.pgbaton.agent.postgres.files;

import org.jspecify.annotations.NullMarked;

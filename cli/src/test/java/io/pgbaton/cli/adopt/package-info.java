/// Tests of the files that the setup commands write.
@NullMarked
package io.pgbaton.cli.adopt;

import org.jspecify.annotations.NullMarked;

/// Tests of the support bundle.
@NullMarked
package io.pgbaton.cli.doctor;

import org.jspecify.annotations.NullMarked;

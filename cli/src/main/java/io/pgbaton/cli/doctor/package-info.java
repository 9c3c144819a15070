/// `pgbaton doctor` and `pgbaton support-bundle`, which examine this host and the fleet.
@NullMarked
package io.pgbaton.cli.doctor;

import org.jspecify.annotations.NullMarked;

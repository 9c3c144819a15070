/// The checks that produce findings, one per class, and the types that describe a finding. Pure: no clock and no
/// I/O.
@NullMarked
package io.pgbaton.monitor.diagnose.check;

import org.jspecify.annotations.NullMarked;

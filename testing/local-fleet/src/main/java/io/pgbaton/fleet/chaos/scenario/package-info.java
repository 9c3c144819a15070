/// The scenarios of `./bench chaos`, grouped by the kind of fault, and the suites that run them: single faults,
/// operator mistakes and correlated outages.
@NullMarked
package io.pgbaton.fleet.chaos.scenario;

import org.jspecify.annotations.NullMarked;

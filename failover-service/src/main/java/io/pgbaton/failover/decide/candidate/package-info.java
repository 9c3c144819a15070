/// Candidate selection: the responses to a freeze, what they prove about the lease and about acknowledged commits,
/// and the ranking.
@NullMarked
package io.pgbaton.failover.decide.candidate;

import org.jspecify.annotations.NullMarked;

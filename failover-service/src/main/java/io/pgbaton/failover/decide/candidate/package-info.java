/// Candidate selection: the responses to a freeze, and what they prove about the lease and about acknowledged commits.
@NullMarked
package io.pgbaton.failover.decide.candidate;

import org.jspecify.annotations.NullMarked;

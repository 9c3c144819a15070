package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import java.util.Optional;
import java.util.function.Supplier;

/// Why a decision leaves the cluster without a primary.
///
/// @param evidence a lower-case clause
/// @param explanation is built only if the blockage is reported
public record Blockage(Reason reason, String evidence, Supplier<Optional<Explanation>> explanation) {

    public static Blockage unexplained(Reason reason, String evidence) {
        return new Blockage(reason, evidence, Optional::empty);
    }
}

package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Revokes certificates and login tokens, and records the user `by` in the journal.
public record Revocation(Authority authority, SecurityFolder fleet, String by) {

    /// `description` follows "revoked" in the journal message. `data` contains `identity` or `person`.
    public void run(List<BigInteger> serials, ClusterId cluster, String what, Map<String, String> about) {
        run(() -> serials, cluster, what, about);
    }

    /// Evaluates `serials` under the revocation lock.
    public void run(Supplier<List<BigInteger>> serials, ClusterId cluster, String what, Map<String, String> about) {
        authority.revoke(serials);
        Map<String, String> facts = new HashMap<>(about);
        facts.put("principal", by);
        try {
            new AuthorityJournal(authority.folder(), authority.clock())
                    .add(EventKind.CREDENTIALS_REVOKED, cluster, by + " revoked " + what, facts);
        } finally {
            fleet.tellParts();
        }
    }
}

package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Revokes certificates and login tokens, and records the user `by` in the journal.
public record Revocation(CertificateAuthority authority, SecurityDirectory fleet, String by) {

    /// `description` follows "revoked" in the journal message. `data` contains `identity` or `person`.
    public void run(List<BigInteger> serials, ClusterId cluster, String description, Map<String, String> data) {
        run(() -> serials, cluster, description, data);
    }

    /// Evaluates `serials` under the revocation lock.
    public void run(
            Supplier<List<BigInteger>> serials, ClusterId cluster, String description, Map<String, String> data) {
        authority.revoke(serials);
        Map<String, String> facts = new HashMap<>(data);
        facts.put("principal", by);
        try {
            new CaJournal(authority.directory(), authority.clock())
                    .add(EventKind.CREDENTIALS_REVOKED, cluster, by + " revoked " + description, facts);
        } finally {
            fleet.refreshComponents();
        }
    }
}

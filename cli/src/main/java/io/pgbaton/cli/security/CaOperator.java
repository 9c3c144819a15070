package io.pgbaton.cli.security;

import io.pgbaton.authority.CaJournal;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import java.math.BigInteger;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The user who runs a command on the CA host. The CA's journal records each action with the user's name.
record CaOperator(SecurityDirectory fleet, String name) {
    /// `action` follows the name in the journal's message.
    void record(EventKind kind, ClusterId cluster, String action, Map<String, String> data) {
        Map<String, String> facts = new HashMap<>(data);
        facts.put("principal", name);
        new CaJournal(fleet.authority(), InstantSource.system()).add(kind, cluster, name + action, facts);
    }

    /// Revokes certificates and access tokens. Evaluates `serials` under the revocation lock.
    void revoke(Supplier<List<BigInteger>> serials, ClusterId cluster, String description, Map<String, String> data) {
        CertificateAuthority.open(fleet.authority(), InstantSource.system()).revoke(serials);
        try {
            record(EventKind.CREDENTIALS_REVOKED, cluster, " revoked " + description, data);
        } finally {
            fleet.refreshComponents();
        }
    }
}

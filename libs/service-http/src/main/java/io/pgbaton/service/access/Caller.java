package io.pgbaton.service.access;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An authenticated HTTP caller.
///
/// @param name the name shown in events and the audit log
/// @param proof the authentication method, for the audit log: `token 4f2a…`, `certificate 51cc…` or `provider`
/// @param until when the authentication expires
/// @param labels the cluster labels that grants match; looked up on every check, because they can change during a
///   stream
public record Caller(String name, List<Grant> grants, String proof, Instant until, CommandLabels labels) {

    public static final String CERTIFICATE_PREFIX = "certificate ";

    /// The caller of a service with authentication disabled. It has all permissions and uses the name that it
    /// supplies.
    public static final Caller ANONYMOUS =
            new Caller("", List.of(Grant.everywhere(AccessRole.ADMIN)), "no login", Instant.MAX);

    public Caller {
        grants = List.copyOf(grants);
    }

    public Caller(String name, List<Grant> grants, String proof, Instant until) {
        this(name, grants, proof, until, CommandLabels.NONE);
    }

    public Caller with(CommandLabels known) {
        return new Caller(name, grants, proof, until, known);
    }

    /// Returns the serial number of the caller's certificate, or empty for other authentication methods.
    public Optional<String> certificate() {
        return proof.startsWith(CERTIFICATE_PREFIX)
                ? Optional.of(proof.substring(CERTIFICATE_PREFIX.length()))
                : Optional.empty();
    }

    public boolean isKnown() {
        return !name.isEmpty();
    }

    /// `cluster` is [ClusterId#FLEET] for operations that affect all clusters.
    public boolean may(AccessRole role, ClusterId cluster) {
        return grants.stream()
                .anyMatch(grant -> cluster.equals(ClusterId.FLEET)
                        ? grant.role().includes(role) && grant.isEverywhere()
                        : grant.allows(role, cluster, labels.labelsOf(cluster)));
    }

    public boolean hasRoleOnAnyCluster(AccessRole role) {
        return grants.stream().anyMatch(grant -> grant.role().includes(role));
    }

    public boolean sees(ClusterId cluster) {
        return may(AccessRole.VIEWER, cluster);
    }

    /// Describes the grants, as in `operator of orders-*, viewer of *`. Empty if there are none.
    public String rights() {
        return grants.stream()
                .map(grant -> grant.role().word() + " of " + grant.clusters())
                .collect(Collectors.joining(", "));
    }

    /// Returns the name followed by the caller's remark, as in `alice (planned maintenance)`. For an anonymous
    /// caller, returns only the remark.
    public String nameWithRemark(@Nullable String remark) {
        if (remark == null || remark.isBlank() || remark.equals(name)) {
            return name;
        }
        return isKnown() ? name + " (" + remark + ")" : remark;
    }
}

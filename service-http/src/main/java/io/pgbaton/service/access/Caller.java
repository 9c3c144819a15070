package io.pgbaton.service.access;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Who asks, as far as he has proved it.
///
/// @param name as events and the audit call him
/// @param proof by what he proved it, for the audit: `token 4f2a…`, `certificate 51cc…`, `provider`
/// @param until when his login ends
/// @param labels by which his grants may name clusters; asked each time, since a stream outlasts them
public record Caller(String name, List<Grant> grants, String proof, Instant until, CommandLabels labels) {

    public static final String BY_CERTIFICATE = "certificate ";

    /// Whoever comes to a service without login: he may do everything, and is called as he calls himself.
    public static final Caller ANYBODY =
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

    /// The serial number of the certificate by which he proved it; empty when it was by something else.
    public Optional<String> certificate() {
        return proof.startsWith(BY_CERTIFICATE)
                ? Optional.of(proof.substring(BY_CERTIFICATE.length()))
                : Optional.empty();
    }

    public boolean isKnown() {
        return !name.isEmpty();
    }

    /// `cluster` is [ClusterId#FLEET] for what concerns all clusters.
    public boolean may(AccessRole role, ClusterId cluster) {
        return grants.stream()
                .anyMatch(grant -> cluster.equals(ClusterId.FLEET)
                        ? grant.role().includes(role) && grant.isEverywhere()
                        : grant.allows(role, cluster, labels.labelsOf(cluster)));
    }

    public boolean maySomewhere(AccessRole role) {
        return grants.stream().anyMatch(grant -> grant.role().includes(role));
    }

    public boolean sees(ClusterId cluster) {
        return may(AccessRole.VIEWER, cluster);
    }

    /// `operator of orders-*, viewer of *`; empty when he may nothing.
    public String rights() {
        return grants.stream()
                .map(grant -> grant.role().word() + " of " + grant.clusters())
                .collect(Collectors.joining(", "));
    }

    /// His name, and what he said of himself or of his reason: `alice (planned maintenance)`. Of who has not
    /// logged in there is only that.
    public String signed(@Nullable String remark) {
        if (remark == null || remark.isBlank() || remark.equals(name)) {
            return name;
        }
        return isKnown() ? name + " (" + remark + ")" : remark;
    }
}

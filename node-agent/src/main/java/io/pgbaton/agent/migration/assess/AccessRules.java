package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.MUST;
import static io.pgbaton.contracts.adopt.Finding.fine;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.contracts.adopt.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Checks that the role in `conninfo` can connect and has the required privileges.
final class AccessRules {

    private final AdoptionFacts facts;
    private final AdoptionFacts.Access access;

    AccessRules(AdoptionFacts facts) {
        this.facts = facts;
        this.access = facts.access();
    }

    List<Finding> all() {
        List<Finding> findings = new ArrayList<>();
        privileges(findings);
        String refused = access.replicationProblem();
        if (refused != null) {
            String user = facts.conf().get("replication_user").orElse(access.role());
            findings.add(new Finding(
                    MUST,
                    "replication connection",
                    "refused",
                    "standbys must be able to stream as " + user + ": " + refused,
                    "add \"host replication " + user + " ADDRESSES scram-sha-256\" to pg_hba.conf and reload",
                    false));
        }
        password(findings);
        host(findings);
        return findings;
    }

    private void privileges(List<Finding> findings) {
        if (access.superuser()) {
            findings.add(fine("role " + access.role(), "superuser", "has all required privileges"));
            return;
        }
        access.missing().stream()
                .sorted(Comparator.naturalOrder())
                .map(privilege ->
                        privilege.missingFor(access.role(), facts.server().majorVersion()))
                .forEach(findings::add);
        if (access.missing().isEmpty()) {
            findings.add(fine("role " + access.role(), "not a superuser", "has all required privileges"));
        }
    }

    private void password(List<Finding> findings) {
        if (!access.hasInlinePassword()) {
            return;
        }
        String refused = access.passfileProblem();
        findings.add(
                refused == null
                        ? fine(
                                "password in conninfo",
                                "left out",
                                "not copied to agent.conf: the password file has it, or none is required")
                        : new Finding(
                                MUST,
                                "password in conninfo",
                                "not in a password file",
                                "the password is not copied to agent.conf, and connecting without it fails: " + refused,
                                "add *:*:*:" + access.role()
                                        + ":PASSWORD to ~/.pgpass (mode 0600) of the PostgreSQL user on every node",
                                false));
    }

    private void host(List<Finding> findings) {
        Conninfo conninfo = facts.conf().conninfo();
        String host = conninfo.get("hostaddr").or(() -> conninfo.get("host")).orElse("");
        if (facts.nodes().size() > 1 && (host.isEmpty() || host.startsWith("/") || host.startsWith("@"))) {
            findings.add(new Finding(
                    MUST,
                    "conninfo",
                    host.isEmpty() ? "has no host" : "host=" + host,
                    "the other nodes use it to connect to this server",
                    "set host=ADDRESS in conninfo in repmgr.conf, and register the node again",
                    false));
        } else {
            facts.conf()
                    .conninfoProblem()
                    .filter(_ -> facts.nodes().size() > 1)
                    .ifPresent(problem -> findings.add(new Finding(
                            MUST,
                            "conninfo",
                            "not supported",
                            problem,
                            "change conninfo in repmgr.conf, and register the node again",
                            false)));
        }
    }
}

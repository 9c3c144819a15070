package io.pgbaton.agent.migration.assess;

import io.pgbaton.contracts.adopt.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Lists what must or should be fixed before a node is adopted, most important first. The result depends only on
/// the facts.
public final class AdoptionAssessment {

    private AdoptionAssessment() {}

    public static List<Finding> of(AdoptionFacts facts) {
        List<Finding> findings = new ArrayList<>(new ClusterRules(facts).all());
        if (!facts.isWitness()) {
            findings.addAll(new ServerRules(facts).all());
            findings.addAll(new DataLossRules(facts).all());
            findings.addAll(new LeftoverRules(facts).all());
            findings.addAll(new AccessRules(facts).all());
        }
        // The sort is stable, so findings of the same level stay in the order of the checks.
        findings.sort(Comparator.comparing(Finding::level));
        return List.copyOf(findings);
    }
}

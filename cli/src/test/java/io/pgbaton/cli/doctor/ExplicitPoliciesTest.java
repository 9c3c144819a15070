package io.pgbaton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.policy.EffectivePolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplicitPoliciesTest {

    private static EffectivePolicy policy(String cluster, String leaseSource, String modeSource) {
        return new EffectivePolicy(
                new ClusterId(cluster),
                List.of(
                        new EffectivePolicy.Entry("lease", "3s", leaseSource),
                        new EffectivePolicy.Entry("synchronous_mode", "off", modeSource)));
    }

    @Test
    void warnsAboutEachDefaultWithoutFailing() {
        Checkup result = ExplicitPolicies.of(
                List.of(policy("orders", "policy", "default"), policy("users", "default", "default")));

        assertThat(result.grade()).isEqualTo(Checkup.Grade.ADVICE);
        assertThat(result.line())
                .startsWith(
                        "WARNING policies: no policy sets lease for users; no policy sets synchronous_mode for orders, users");
    }

    @Test
    void acceptsDefaultValuesThatWereChosenAndTheHistoryDatabase() {
        assertThat(ExplicitPolicies.of(List.of(
                                policy("orders", "policy", "policy"), policy("pgbaton-history", "default", "default")))
                        .grade())
                .isEqualTo(Checkup.Grade.OK);
    }
}

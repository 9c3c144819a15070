package io.pgbaton.contracts.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientAccessHistoryTest {

    @Test
    void normalizationIsStableAndKeepsOneRulePerLine() {
        Random random = new Random(1);
        String alphabet = "aab  \t,\"#\\\r\n@";
        int accepted = 0;
        for (int round = 0; round < 5_000; round++) {
            String text = random.ints(random.nextInt(12), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining("", "host a u ", ""));
            List<String> rules;
            try {
                rules = AccessSyntax.managed("file", List.of(text));
            } catch (IllegalArgumentException _) {
                continue;
            }
            accepted++;
            assertThat(AccessSyntax.managed("file", rules))
                    .as(text)
                    .isEqualTo(rules)
                    .allMatch(rule -> rule.lines().count() == 1);
        }
        assertThat(accepted).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host a u all ldap \"ldapbind\"passwd=hunter2",
                "include hunter2",
                "host a u,@hunter2 all md5",
                "host a \"hunter2 all md5"
            })
    void refusesWithoutQuotingTheRule(String rule) {
        assertThatThrownBy(() -> new OperationAction.SetAccess(List.of(rule), null))
                .hasMessageStartingWith("rule 1 of pg_hba.conf")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void largeRevisionsKeepTheirPredecessor() {
        ClientAccess access = ClientAccess.NONE;
        for (int number = 1; number <= 5; number++) {
            access = access.changedBy(
                    operation(
                            number,
                            new OperationAction.SetAccess(
                                    Collections.nCopies(700, "host a u" + number + " all md5"), null)),
                    Instant.EPOCH);
        }
        Operation undo = operation(6, new OperationAction.RollbackAccess(null, null));
        ClientAccess undone = access.changedBy(undo, Instant.EPOCH);

        assertThat(undone.history()).hasSize(2);
        assertThat(undone.rules().hba()).containsOnly("host a u4 all md5");
        assertThat(undone.changedBy(undo, Instant.EPOCH)).isEqualTo(undone);
        assertThatThrownBy(() -> undone.after(operation(7, new OperationAction.RollbackAccess(1L, null))))
                .hasMessageContaining("not in the history");
    }

    private static Operation operation(int number, OperationAction action) {
        return new Operation(new RequestId("op" + number), "admin", Instant.EPOCH, action, 1, 1, null);
    }
}

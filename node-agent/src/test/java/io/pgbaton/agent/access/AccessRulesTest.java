package io.pgbaton.agent.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.operation.ClientAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessRulesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        host a u 10.1.0.0/16 md5           | host all all 10.0.0.0 255.0.0.0 md5            | 0
        host a,b "u" ::1/128 md5           | host b u ::/0 md5;host a u all md5             | 0
        hostssl a u all scram-sha-256      | host r r all cert;host a u all md5             | 0
        host a u all ldap ldapserver=east  | host a u all ldap ldapserver=west              | 0
        host a u all reject;host a u all md5 | local a u peer                               | 0
        host a u 10.0.0.2/32 md5           | host a u 10.0.0.1/32 md5                       | 0
        host replication baton all md5     | local a u peer                                 | 0
        host a u 10.0.0.1/32 md5           | host b u 10.0.0.2/32 md5                       | 1
            host a u 10.0.0.3/32 md5           | host a u 10.0.0.1/32 md5                       | 1
        host a u all md5                   | hostssl a u all md5                            | 1
        host a u all md5                   | host a u all scram-sha-256                     | 1
        host a u ::1/128 md5               | host a u 0.0.0.0/0 md5                         | 1
        host replication u all md5         | host all all all md5                           | 1
        host a u all md5                   | host "all" u all md5                           | 1
        host a all all md5                 | host all u 10.0.0.0/8 reject;host a all all md5 | 1
        hostssl a u all md5                | hostssl a u all md5 clientcert=verify-ca       | 1
        """)
    void comparesByEffect(String primary, String standby, int missing) throws IOException {
        assertThat(read(standby)
                        .clients()
                        .missingRules(
                                read(primary).clients(),
                                Set.of("baton"),
                                () -> List.of(InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral("10.0.0.2"))))
                .hasSize(missing);
    }

    @Test
    void followsReferencesAndDropsSecrets() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("more")).resolve("1.conf"),
                "host a @../users \\\r\n all ldap ldapbindpasswd=\"x # y\"\r\n");
        Files.writeString(directory.resolve("users"), "u, v # staff\n");
        assertThat(read("include_dir more").clients().hba())
                .map(HbaRule::line)
                .containsExactly("host a u all ldap", "host a v all ldap");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local all all trust",
                "host a u 10.1 255.255.0.0 \"tr\"ust",
                "local a, b u peer \"map=x\"",
                "hostssl a u all cert",
                "host a u all trust,",
                "host a u , all trust"
            })
    void restrictedMethodNeedsPermission(String rule) {
        ClientAccess.Rules rules = new ClientAccess.Rules(List.of(rule), List.of());
        assertThat(ManagedSection.refusal(rules, Set.of("ldap"))).isPresent();
        assertThat(ManagedSection.refusal(rules, Set.of("trust", "map", "cert")))
                .isEmpty();
    }

    @Test
    void managedRulesNeverChangeAnAgentsLogin() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            String text = String.join("\n", randomRules(random)) + "\n";
            AccessFiles local = read(text);
            String managed = ManagedSection.with(
                    text,
                    Stream.concat(
                                    ManagedSection.rulesOf("baton", Set.of(), local.hba())
                                            .map(HbaRule::line),
                                    randomRules(random).stream())
                            .toList());
            AdmittedClients after = read(managed).clients();
            for (String database : List.of("a", "replication")) {
                HbaRule agent = new HbaRule("hostssl", database, "baton", "10.0.0.1/32", "");
                assertThat(local.clients().methodFor(agent)).as(managed).isIn("reject", after.methodFor(agent));
            }
            assertThat(ManagedSection.with(managed, List.of())).isEqualTo(text);
        }
    }

    @Test
    void copiesRulesForGroupsAndPatterns() throws IOException {
        assertThat(ManagedSection.rulesOf(
                        "baton",
                        Set.of("ops"),
                        read("host a +ops all md5;host b +dev all md5;host c \"/^ba\" all md5")
                                .hba()))
                .map(HbaRule::line)
                .containsExactly("host a baton all md5", "host c baton all md5");
    }

    private static List<String> randomRules(Random random) {
        return Stream.generate(() -> Stream.of(
                                "host hostssl hostnossl",
                                "all a replication a,replication",
                                "all baton u,\"baton\" u",
                                "all 10.0.0.0/8 10.9.0.0/16",
                                "md5 reject cert")
                        .map(field -> field.split(" ", -1))
                        .map(choices -> choices[random.nextInt(choices.length)])
                        .collect(Collectors.joining(" ")))
                .limit(5)
                .toList();
    }

    private AccessFiles read(String lines) throws IOException {
        return AccessFiles.read(
                Files.writeString(directory.resolve("pg_hba.conf"), lines.replace(';', '\n')),
                directory.resolve("pg_ident.conf"),
                UnaryOperator.identity());
    }
}

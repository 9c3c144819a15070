package io.pgbaton.monitor.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.service.problem.Problem;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProxyTargetTest {

    private static Optional<String> problem(boolean hasToken, String... places) {
        return new ProxyTarget(
                        ProxiedService.FAILOVER,
                        Stream.of(places).map(URI::create).toList(),
                        true)
                .problem(hasToken)
                .map(Problem::detail);
    }

    @Test
    void refusesToForwardTokenUnencrypted() {
        assertThat(problem(true, "https://s1:8741", "http://127.0.0.1:8741", "http://localhost:8741"))
                .isEmpty();
        assertThat(problem(true, "https://s1:8741", "http://s2:8741"))
                .hasValueSatisfying(why -> assertThat(why).contains("set pgbaton.failover.url to an https:// URL"));
    }

    @Test
    void explainsHowToObtainToken() {
        assertThat(problem(false, "https://s1:8741"))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("open /login/certificate to exchange", "https://s1:8741"));
        assertThat(new ProxyTarget(ProxiedService.NOTIFIER, List.of(URI.create("http://n1:8743")), false)
                        .problem(false))
                .as("authentication is disabled")
                .isEmpty();
    }

    @Test
    void namesMissingUrlSetting() {
        assertThat(problem(true)).hasValueSatisfying(why -> assertThat(why).contains("set pgbaton.failover.url"));
    }
}

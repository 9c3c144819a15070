package io.pgbaton.service.login.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoginCodesTest {

    private static final long LIFE = LoginCodes.LIFE.toNanos();

    private final LoginCodes codes = new LoginCodes();

    @Test
    void codeIsShortAndSingleUse() {
        String code = codes.lend("token", 0);

        assertThat(code).hasSizeLessThanOrEqualTo(40).matches("[\\w-]{22}").doesNotContain("token");
        assertThat(codes.take(code, LIFE - 1)).hasValue("token");
        assertThat(codes.take(code, LIFE - 1)).isEmpty();
    }

    @Test
    void codeExpiresAndIsReplacedByNextCodeForSameToken() {
        String late = codes.lend("late", 0);
        assertThat(codes.take(late, LIFE)).isEmpty();

        String first = codes.lend("token", 0);
        String other = codes.lend("another", 0);
        String second = codes.lend("token", 1);
        assertThat(codes.take(first, 1)).isEmpty();
        assertThat(codes.take(other, 1)).hasValue("another");
        assertThat(codes.take(second, 1)).hasValue("token");
    }
}

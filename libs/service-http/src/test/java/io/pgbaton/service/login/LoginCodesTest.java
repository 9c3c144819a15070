package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoginCodesTest {

    private static final long LIFETIME = LoginCodes.LIFETIME.toNanos();

    private final LoginCodes codes = new LoginCodes();

    @Test
    void codeIsShortAndSingleUse() {
        String code = codes.issue("token", 0);

        assertThat(code).hasSizeLessThanOrEqualTo(40).matches("[\\w-]{22}").doesNotContain("token");
        assertThat(codes.redeem(code, LIFETIME - 1)).hasValue("token");
        assertThat(codes.redeem(code, LIFETIME - 1)).isEmpty();
    }

    @Test
    void codeExpiresAndIsReplacedByNextCodeForSameToken() {
        String late = codes.issue("late", 0);
        assertThat(codes.redeem(late, LIFETIME)).isEmpty();

        String first = codes.issue("token", 0);
        String other = codes.issue("another", 0);
        String second = codes.issue("token", 1);
        assertThat(codes.redeem(first, 1)).isEmpty();
        assertThat(codes.redeem(other, 1)).hasValue("another");
        assertThat(codes.redeem(second, 1)).hasValue("token");
    }
}

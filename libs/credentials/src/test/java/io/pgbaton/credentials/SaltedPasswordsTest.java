package io.pgbaton.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SaltedPasswordsTest {

    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";

    private final AtomicInteger derived = new AtomicInteger();

    @BeforeEach
    void install() throws GeneralSecurityException {
        Security.insertProviderAt(new Counting(SecretKeyFactory.getInstance(ALGORITHM), derived), 1);
        SaltedPasswords.install();
        SaltedPasswords.install();
    }

    @AfterEach
    void uninstall() {
        Security.removeProvider("pgbaton");
        Security.removeProvider("counting");
    }

    private static PBEKeySpec of(String password, int salt, int rounds, int bits) {
        return new PBEKeySpec(password.toCharArray(), new byte[] {(byte) salt}, rounds, bits);
    }

    private static byte[] key(PBEKeySpec spec) throws GeneralSecurityException {
        return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(spec).getEncoded();
    }

    @Test
    void cachesByPasswordSaltRoundsAndLength() throws GeneralSecurityException {
        List<PBEKeySpec> all = List.of(
                of("old", 1, 10, 256),
                of("new", 1, 10, 256),
                of("old", 2, 10, 256),
                of("old", 1, 11, 256),
                of("old", 1, 10, 128));
        for (int login = 0; login < 3; login++) {
            for (PBEKeySpec spec : all) {
                byte[] key = key(spec);
                assertThat(key)
                        .isEqualTo(SecretKeyFactory.getInstance(ALGORITHM, "SunJCE")
                                .generateSecret(spec)
                                .getEncoded());
                Arrays.fill(key, (byte) 0);
            }
        }

        assertThat(derived).hasValue(all.size());
    }

    @Test
    void boundsCacheSize() throws GeneralSecurityException {
        for (int salt = 0; salt < 100; salt++) {
            key(of("old", salt, 10, 256));
        }

        key(of("old", 0, 10, 256));

        assertThat(derived).hasValue(101);
    }

    private static final class Counting extends Provider {

        private static final long serialVersionUID = 1;

        Counting(SecretKeyFactory java, AtomicInteger derived) {
            super("counting", "1", "");
            putService(new Service(this, "SecretKeyFactory", ALGORITHM, "counting", List.of(), Map.of()) {
                @Override
                public Object newInstance(@Nullable Object parameter) {
                    return new SecretKeyFactorySpi() {
                        @Override
                        protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
                            derived.incrementAndGet();
                            return java.generateSecret(spec);
                        }

                        @Override
                        protected KeySpec engineGetKeySpec(SecretKey key, Class<?> kind)
                                throws InvalidKeySpecException {
                            return java.getKeySpec(key, kind);
                        }

                        @Override
                        protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
                            return java.translateKey(key);
                        }
                    };
                }
            });
        }
    }
}

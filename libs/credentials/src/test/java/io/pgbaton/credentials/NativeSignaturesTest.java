package io.pgbaton.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.credentials.renewal.KeyPairs;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "the native library is for Linux on x86-64")
class NativeSignaturesTest {

    private static final byte[] MESSAGE = {1, 2, 3};

    @BeforeAll
    static void load() {
        assertThat(NativeSignatures.load()).isTrue();
    }

    static Stream<KeyPair> keys() {
        return Stream.of(KeyPairs.forTls(), KeyPairs.forTls(), KeyPairs.forDecisions());
    }

    @ParameterizedTest
    @MethodSource("keys")
    void interoperatesWithJava(KeyPair pair) throws GeneralSecurityException {
        for (byte[] message : List.of(MESSAGE, new byte[2_000])) {
            assertThat(CertificateSignature.verifyInJava(
                            pair.getPublic(),
                            message,
                            NativeSignatures.sign(pair.getPrivate(), message).orElseThrow()))
                    .isTrue();
            assertThat(NativeSignatures.accepts(
                            pair.getPublic(), message, CertificateSignature.signInJava(pair.getPrivate(), message)))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("keys")
    void rejectsEditedSignaturesAndMessages(KeyPair pair) throws GeneralSecurityException {
        byte[] valid = CertificateSignature.signInJava(pair.getPrivate(), MESSAGE);
        List<byte[]> edited = new ArrayList<>(List.of(Arrays.copyOf(valid, valid.length + 1)));
        // the long form of the length, which BER allows and DER does not
        edited.add(ByteBuffer.allocate(valid.length + 1)
                .put(valid[0])
                .put((byte) 0x81)
                .put(valid, 1, valid.length - 1)
                .array());
        for (int bit = 0; bit < 8 * valid.length; bit++) {
            byte[] flipped = valid.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            edited.add(flipped);
            edited.add(Arrays.copyOf(valid, bit / 8));
        }

        assertThat(edited).noneMatch(signature -> NativeSignatures.accepts(pair.getPublic(), MESSAGE, signature));
        assertThat(NativeSignatures.accepts(pair.getPublic(), new byte[] {1, 2}, valid))
                .isFalse();
    }
}

package io.pgbaton.notifier.receiver;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// A callback signature in the format of paging and chat services: `v1=` followed by a hexadecimal HMAC-SHA256.
/// During key rotation the header holds several, separated by commas.
public record CallbackSignature(String version, String header) {

    private static final String ALGORITHM = "HmacSHA256";

    /// Whether any of the signatures is valid for this text under any of the keys.
    public boolean verify(List<Secret> keys, String signed) {
        String prefix = version + "=";
        List<byte[]> presented = Arrays.stream(header.split(",", -1))
                .map(String::strip)
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()).getBytes(StandardCharsets.UTF_8))
                .toList();
        return keys.stream()
                .map(key -> HexFormat.of().formatHex(hash(key, signed)).getBytes(StandardCharsets.UTF_8))
                .anyMatch(expected -> presented.stream().anyMatch(each -> MessageDigest.isEqual(expected, each)));
    }

    private static byte[] hash(Secret key, String signed) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.bytes(), ALGORITHM));
            return mac.doFinal(signed.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Required algorithm is unavailable: " + ALGORITHM, e);
        }
    }
}

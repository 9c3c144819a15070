package io.pgbaton.agent.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The private key of a client certificate. libpq reads every OpenSSL format, but the JDBC driver reads only PKCS
/// #8.
public record ClientKey(Path file) {

    private static final Pattern PEM =
            Pattern.compile("-----BEGIN ([A-Z ]*PRIVATE KEY)-----([^-]*)-----END", Pattern.DOTALL);
    private static final String PKCS_8 = "PRIVATE KEY";

    /// Returns why the agent cannot use the key. Empty if it can, or if the file is unreadable.
    public Optional<String> problem() {
        return pem().map(found -> found.group(1))
                .filter(form -> !form.equals(PKCS_8))
                .map(form -> file + " contains \"" + form + "\", but the agent requires \"" + PKCS_8
                        + "\"; convert it with: openssl pkcs8 -topk8 -nodes -in " + file);
    }

    /// Returns the JCA name of the key's algorithm, or empty if the file is not PKCS #8 PEM.
    public Optional<String> algorithm() {
        return pem().filter(found -> found.group(1).equals(PKCS_8))
                .map(found -> Base64.getMimeDecoder().decode(found.group(2)))
                .flatMap(key -> Stream.of("RSA", "EC", "EdDSA")
                        .filter(algorithm -> isKeyOf(algorithm, key))
                        .findFirst());
    }

    private static boolean isKeyOf(String algorithm, byte[] key) {
        try {
            KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private Optional<Matcher> pem() {
        try {
            return Optional.of(PEM.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)))
                    .filter(Matcher::find);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

package io.pgbaton.credentials;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and writes certificates and keys in PEM format (RFC 7468). Read errors are thrown as [CredentialsException].
public final class PemFile {

    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----", Pattern.DOTALL);
    private static final List<String> KEY_ALGORITHMS = List.of("EC", "EdDSA", "RSA");

    private PemFile() {}

    /// Returns the first certificate: the owner's in a chain, or the issuing one among CAs.
    public static X509Certificate certificate(Path file) {
        return certificates(file).getFirst();
    }

    public static List<X509Certificate> certificates(Path file) {
        try {
            List<X509Certificate> all =
                    x509().generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file))).stream()
                            .map(certificate -> (X509Certificate) certificate)
                            .toList();
            if (all.isEmpty()) {
                throw new CredentialsException(file + " contains no certificate");
            }
            return all;
        } catch (IOException | CertificateException e) {
            throw new CredentialsException("failed to read certificates from " + file + ": " + e.getMessage());
        }
    }

    /// Returns an empty list if the file does not exist.
    public static List<X509CRL> revocations(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return x509().generateCRLs(new ByteArrayInputStream(Files.readAllBytes(file))).stream()
                    .map(list -> (X509CRL) list)
                    .toList();
        } catch (IOException | CRLException | CertificateException e) {
            throw new CredentialsException("failed to read the revocation list " + file + ": " + e.getMessage());
        }
    }

    /// Reads an unencrypted PKCS #8 key.
    public static PrivateKey key(Path file) {
        try {
            Matcher found = KEY.matcher(Files.readString(file, StandardCharsets.US_ASCII));
            if (found.find()) {
                PKCS8EncodedKeySpec spec =
                        new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(found.group(1)));
                for (String algorithm : KEY_ALGORITHMS) {
                    try {
                        return KeyFactory.getInstance(algorithm).generatePrivate(spec);
                    } catch (GeneralSecurityException e) {
                        // try the next algorithm
                    }
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // reported below without the cause, which could quote the key
        }
        throw new CredentialsException(
                "failed to read a private key from " + file + ": expected \"BEGIN PRIVATE KEY\" (unencrypted PKCS #8)");
    }

    /// Atomically replaces `file` and makes it world-readable. The text must not contain a key.
    public static void write(Path file, String text) throws IOException {
        // A component reloads its credentials whenever a file is replaced.
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.isReadable(file)
                && text.equals(Files.readString(file, StandardCharsets.ISO_8859_1))) {
            return;
        }
        PrivateFile.replace(
                file, text.getBytes(StandardCharsets.US_ASCII), PosixFilePermissions.fromString("rw-r--r--"));
    }

    public static String encode(Certificate certificate) {
        try {
            return encode("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("Failed to encode a parsed certificate", e);
        }
    }

    public static String encode(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }

    private static CertificateFactory x509() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }
}

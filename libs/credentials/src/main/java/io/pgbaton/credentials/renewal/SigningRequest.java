package io.pgbaton.credentials.renewal;

import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// Builds a certificate signing request: PKCS #10 (RFC 2986) in DER. The CA ignores the subject and determines the
/// identity itself.
public final class SigningRequest {

    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int OBJECT = 0x06;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int ATTRIBUTES = 0xa0;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;

    private static final byte[] ECDSA_WITH_SHA256 = object("2a8648ce3d040302");
    private static final byte[] ED25519 = object("2b6570");
    private static final byte[] EXTENSION_REQUEST = object("2a864886f70d01090e");
    private static final byte[] SUBJECT_ALTERNATIVE_NAME = object("551d11");

    private SigningRequest() {}

    /// `hosts` are host names and IP address literals.
    public static byte[] of(KeyPair pair, List<String> hosts) {
        byte[] content = der(
                SEQUENCE,
                der(INTEGER, new byte[] {0}),
                new X500Principal("CN=pgbaton").getEncoded(),
                pair.getPublic().getEncoded(),
                der(ATTRIBUTES, hosts.isEmpty() ? new byte[0] : extensions(hosts)));
        boolean elliptic = pair.getPrivate().getAlgorithm().equals("EC");
        return der(
                SEQUENCE,
                content,
                der(SEQUENCE, elliptic ? ECDSA_WITH_SHA256 : ED25519),
                der(BITS, new byte[] {0}, sign(pair, elliptic ? "SHA256withECDSA" : "Ed25519", content)));
    }

    private static byte[] extensions(List<String> hosts) {
        byte[][] names = hosts.stream().map(SigningRequest::name).toArray(byte[][]::new);
        byte[] extension = der(SEQUENCE, SUBJECT_ALTERNATIVE_NAME, der(OCTETS, der(SEQUENCE, names)));
        return der(SEQUENCE, EXTENSION_REQUEST, der(SET, der(SEQUENCE, extension)));
    }

    private static byte[] name(String host) {
        return CertificateHosts.isAddress(host)
                ? der(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress())
                : der(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] sign(KeyPair pair, String algorithm, byte[] content) {
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(pair.getPrivate());
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to sign with a newly generated key", e);
        }
    }

    private static byte[] object(String identifier) {
        return der(OBJECT, HexFormat.of().parseHex(identifier));
    }

    /// Encodes a DER element: tag, length and content.
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        if (length > 0xff) {
            all.write(0x82);
            all.write(length >> 8);
        } else if (length > 0x7f) {
            all.write(0x81);
        }
        all.write(length);
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }
}

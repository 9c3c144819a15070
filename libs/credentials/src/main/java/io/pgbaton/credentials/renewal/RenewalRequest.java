package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.Credentials;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;

/// The body of `POST /api/v1/credentials/renew`. The body itself is signed with the component's current key, so
/// authentication also works over plain HTTP on loopback and through a proxy.
///
/// @param certificate the current certificate in DER
/// @param at the Unix time in milliseconds
/// @param requests a [SigningRequest] for each certificate to renew; empty to fetch only the trust material
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RenewalRequest(byte[] certificate, long at, List<byte[]> requests, byte[] signature) {

    public static RenewalRequest of(Credentials.CertifiedKey current, long at, List<byte[]> requests) {
        try {
            byte[] certificate = current.certificate().getEncoded();
            Signature signature = Signature.getInstance(current.algorithm());
            signature.initSign(current.key());
            signature.update(content(certificate, at, requests));
            return new RenewalRequest(certificate, at, requests, signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to sign with a previously validated key", e);
        }
    }

    /// Whether the request was signed with the key of `signer`, which is the parsed [#certificate].
    public boolean isSignedBy(X509Certificate signer) {
        try {
            Signature verifier = Signature.getInstance(
                    Credentials.CertifiedKey.algorithmOf(signer.getPublicKey().getAlgorithm()));
            verifier.initVerify(signer.getPublicKey());
            verifier.update(content(certificate, at, requests));
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static byte[] content(byte[] certificate, long at, List<byte[]> requests) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF("pgbaton renewal 1");
            out.writeLong(at);
            out.writeInt(certificate.length);
            out.write(certificate);
            for (byte[] request : requests) {
                out.writeInt(request.length);
                out.write(request);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write to an in-memory buffer", e);
        }
        return bytes.toByteArray();
    }
}

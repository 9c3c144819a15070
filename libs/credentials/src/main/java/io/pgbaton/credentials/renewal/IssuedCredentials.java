package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The failover service's response: the new certificates in request order, and the trust material. Certificates and
/// revocation lists are in DER. `heartbeatKeys` is in its file format, and empty if the component has none.
@SuppressWarnings("ArrayRecordComponent") // never compared
public record IssuedCredentials(
        List<byte[]> certificates,
        List<byte[]> authorities,
        List<byte[]> revocations,
        byte[] heartbeatKeys,
        @Nullable ControlHosts controlHosts) {

    /// Parses certificates in DER.
    static List<X509Certificate> read(List<byte[]> certificates) throws CertificateException {
        List<X509Certificate> read = new ArrayList<>();
        for (byte[] der : certificates) {
            read.add((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
        }
        return read;
    }

    /// Writes the trust material that changed. The component's certificates are written separately, with their
    /// keys.
    void writeTrust(CredentialsDirectory directory) throws IOException {
        String trusted = pem("CERTIFICATE", authorities);
        if (differs(directory.authorities(), trusted.getBytes(StandardCharsets.US_ASCII))) {
            PemFile.write(directory.authorities(), trusted);
        }
        String revoked = pem("X509 CRL", revocations);
        // every CA has a list, even an empty one, so a response without any must not overwrite the file
        if (!revocations.isEmpty() && differs(directory.revoked(), revoked.getBytes(StandardCharsets.US_ASCII))) {
            PemFile.write(directory.revoked(), revoked);
        }
        if (heartbeatKeys.length > 0 && differs(directory.heartbeatKeys(), heartbeatKeys)) {
            PrivateFile.write(directory.heartbeatKeys(), heartbeatKeys);
        }
        if (controlHosts != null) {
            controlHosts.storeIn(directory.path());
        }
    }

    private static String pem(String label, List<byte[]> all) {
        return all.stream().map(der -> PemFile.encode(label, der)).collect(Collectors.joining());
    }

    private static boolean differs(Path file, byte[] content) throws IOException {
        return !Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content);
    }

    @Override
    public String toString() {
        return "IssuedCredentials[" + certificates.size() + " certificates]";
    }
}

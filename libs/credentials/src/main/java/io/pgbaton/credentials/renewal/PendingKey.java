package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.X509EncodedKeySpec;

/// The key pair of an enrollment whose response has not arrived. The join token stays valid for this key only.
record PendingKey(Path privateFile, Path publicFile) {

    static PendingKey in(CredentialsDirectory directory) throws IOException {
        PrivateFile.createDirectory(directory.path());
        return new PendingKey(
                directory.path().resolve("pending.key"), directory.path().resolve("pending.pub"));
    }

    boolean exists() {
        return Files.exists(publicFile);
    }

    KeyPair loadOrCreate() throws IOException, GeneralSecurityException {
        if (exists()) {
            return new KeyPair(
                    KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(Files.readAllBytes(publicFile))),
                    PemFile.key(privateFile));
        }
        KeyPair pair = KeyPairs.forTls();
        PrivateFile.write(privateFile, KeyPairs.toPem(pair.getPrivate()));
        PrivateFile.write(publicFile, pair.getPublic().getEncoded());
        return pair;
    }

    void delete() throws IOException {
        Files.deleteIfExists(publicFile);
        Files.deleteIfExists(privateFile);
    }
}

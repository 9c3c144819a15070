package io.pgbaton.credentials;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// A key manager that presents the newest certificate. Each certificate gets a new alias, and TLS looks up both the
/// chain and the key by alias, so a renewal during a handshake cannot produce a mismatched pair.
final class OwnCertificate extends X509ExtendedKeyManager {

    private static final int KEPT = 2;

    private final Map<String, Credentials.KeyPairOf> named = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private volatile String newest = "";

    void use(Credentials.KeyPairOf next) {
        long number = numbers.incrementAndGet();
        named.put("own-" + number, next);
        newest = "own-" + number;
        named.remove("own-" + (number - KEPT));
    }

    private @Nullable String of(String... keyTypes) {
        String name = newest;
        Credentials.KeyPairOf own = named.get(name);
        return own != null && List.of(keyTypes).contains(own.key().getAlgorithm()) ? name : null;
    }

    private String @Nullable [] all(String keyType) {
        String name = of(keyType);
        return name == null ? null : new String[] {name};
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return of(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return of(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return of(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return of(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return all(keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return all(keyType);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String name) {
        Credentials.KeyPairOf own = named.get(name);
        return own == null ? null : own.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String name) {
        Credentials.KeyPairOf own = named.get(name);
        return own == null ? null : own.key();
    }
}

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
final class ReloadableKeyManager extends X509ExtendedKeyManager {

    private static final int RETAINED_GENERATIONS = 2;

    private final Map<String, Credentials.CertifiedKey> byAlias = new ConcurrentHashMap<>();
    private final AtomicLong generation = new AtomicLong();
    private volatile String newestAlias = "";

    void use(Credentials.CertifiedKey next) {
        long number = generation.incrementAndGet();
        byAlias.put("own-" + number, next);
        newestAlias = "own-" + number;
        byAlias.remove("own-" + (number - RETAINED_GENERATIONS));
    }

    private @Nullable String aliasFor(String... keyTypes) {
        String alias = newestAlias;
        Credentials.CertifiedKey certifiedKey = byAlias.get(alias);
        return certifiedKey != null
                        && List.of(keyTypes).contains(certifiedKey.key().getAlgorithm())
                ? alias
                : null;
    }

    private String @Nullable [] aliasesFor(String keyType) {
        String alias = aliasFor(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return aliasesFor(keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return aliasesFor(keyType);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        Credentials.CertifiedKey certifiedKey = byAlias.get(alias);
        return certifiedKey == null ? null : certifiedKey.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        Credentials.CertifiedKey certifiedKey = byAlias.get(alias);
        return certifiedKey == null ? null : certifiedKey.key();
    }
}

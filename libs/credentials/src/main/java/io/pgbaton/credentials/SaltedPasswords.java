package io.pgbaton.credentials;

import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Caches SCRAM salted passwords, as RFC 5802 (section 5.1) allows. The 4,096 PBKDF2 iterations take half the CPU
/// time of a login and always give the same result. The JDBC driver has no such cache, so this class is a security
/// provider that wraps the default one.
public final class SaltedPasswords extends Provider {

    private static final long serialVersionUID = 1;

    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
    /// All servers of a cluster use the same salt for a role. The limit protects against a server that varies it.
    private static final int MAX_ENTRIES = 16;

    private SaltedPasswords(Provider delegate) {
        super("pgbaton", "1", "Caches SCRAM salted passwords");
        Map<Derivation, byte[]> cache = new ConcurrentHashMap<>();
        putService(
                new Service(
                        this, "SecretKeyFactory", ALGORITHM, CachingKeyFactory.class.getName(), List.of(), Map.of()) {
                    @Override
                    public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                        return new CachingKeyFactory(SecretKeyFactory.getInstance(ALGORITHM, delegate), cache);
                    }
                });
    }

    /// Installs the provider for the whole process. A JVM that requires signed providers ignores it.
    public static synchronized void install() {
        try {
            Provider first = SecretKeyFactory.getInstance(ALGORITHM).getProvider();
            if (!(first instanceof SaltedPasswords)) {
                Security.insertProviderAt(new SaltedPasswords(first), 1);
            }
        } catch (NoSuchAlgorithmException _) {
            // this JVM does not support SCRAM, which the driver reports at login
        }
    }

    private record Derivation(String password, String salt, int rounds, int bits) {

        @Override
        public String toString() {
            return "a password with the salt " + salt;
        }
    }

    private static final class CachingKeyFactory extends SecretKeyFactorySpi {

        private final SecretKeyFactory delegate;
        private final Map<Derivation, byte[]> cache;

        CachingKeyFactory(SecretKeyFactory delegate, Map<Derivation, byte[]> cache) {
            this.delegate = delegate;
            this.cache = cache;
        }

        /// Returns a copy of the key, which the caller may erase.
        @Override
        protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
            if (!(spec instanceof PBEKeySpec from) || from.getSalt() == null) {
                return delegate.generateSecret(spec);
            }
            Derivation derivation = new Derivation(
                    new String(from.getPassword()),
                    HexFormat.of().formatHex(from.getSalt()),
                    from.getIterationCount(),
                    from.getKeyLength());
            byte[] key = cache.get(derivation);
            if (key == null) {
                key = delegate.generateSecret(from).getEncoded();
                if (cache.size() >= MAX_ENTRIES) {
                    cache.clear();
                }
                cache.put(derivation, key);
            }
            return new SecretKeySpec(key, ALGORITHM);
        }

        @Override
        protected KeySpec engineGetKeySpec(SecretKey key, Class<?> kind) throws InvalidKeySpecException {
            return delegate.getKeySpec(key, kind);
        }

        @Override
        protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
            return delegate.translateKey(key);
        }
    }
}

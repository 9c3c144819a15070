package io.pgbaton.credentials.scram;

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
    private static final int MOST = 16;

    private SaltedPasswords(Provider deriving) {
        super("pgbaton", "1", "Caches SCRAM salted passwords");
        Map<Derivation, byte[]> known = new ConcurrentHashMap<>();
        putService(new Service(this, "SecretKeyFactory", ALGORITHM, Keeping.class.getName(), List.of(), Map.of()) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                return new Keeping(SecretKeyFactory.getInstance(ALGORITHM, deriving), known);
            }
        });
    }

    /// Installs the provider for the whole process. A JVM that requires signed providers ignores it.
    public static synchronized void keep() {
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

    private static final class Keeping extends SecretKeyFactorySpi {

        private final SecretKeyFactory deriving;
        private final Map<Derivation, byte[]> known;

        Keeping(SecretKeyFactory deriving, Map<Derivation, byte[]> known) {
            this.deriving = deriving;
            this.known = known;
        }

        /// Returns a copy of the key, which the caller may erase.
        @Override
        protected SecretKey engineGenerateSecret(KeySpec wanted) throws InvalidKeySpecException {
            if (!(wanted instanceof PBEKeySpec from) || from.getSalt() == null) {
                return deriving.generateSecret(wanted);
            }
            Derivation derivation = new Derivation(
                    new String(from.getPassword()),
                    HexFormat.of().formatHex(from.getSalt()),
                    from.getIterationCount(),
                    from.getKeyLength());
            byte[] key = known.get(derivation);
            if (key == null) {
                key = deriving.generateSecret(from).getEncoded();
                if (known.size() >= MOST) {
                    known.clear();
                }
                known.put(derivation, key);
            }
            return new SecretKeySpec(key, ALGORITHM);
        }

        @Override
        protected KeySpec engineGetKeySpec(SecretKey key, Class<?> kind) throws InvalidKeySpecException {
            return deriving.getKeySpec(key, kind);
        }

        @Override
        protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
            return deriving.translateKey(key);
        }
    }
}

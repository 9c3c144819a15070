package io.pgbaton.credentials;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/// The HMAC keys that sign heartbeats, which are too frequent for public-key signatures. Each consumer has a
/// separate key, so that the monitor can verify heartbeats but cannot forge them for the failover service. A
/// service has the master key from which all node keys are derived; a node has its own two keys.
///
/// The file has one line per key, such as `failover 3f2a…`, in hexadecimal. During a rotation a consumer has two
/// lines: both keys are accepted, and the first one signs.
///
/// @param certificate the hexadecimal serial number of the node certificate that the keys are bound to. Revoking it
///   revokes the keys. Empty for a service
public record HeartbeatKeys(Map<Reader, List<byte[]>> keys, String certificate) {

    public static final HeartbeatKeys NONE = new HeartbeatKeys(Map.of());

    private static final int KEY_BYTES = 32;
    private static final String CERTIFICATE_KEYWORD = "certificate";

    public enum Reader {
        FAILOVER(0),
        MONITOR(1);

        private final int index;

        Reader(int index) {
            this.index = index;
        }

        /// Returns the index of this consumer's HMAC in a heartbeat signature.
        public int index() {
            return index;
        }
    }

    public HeartbeatKeys {
        keys = Map.copyOf(keys);
    }

    public HeartbeatKeys(Map<Reader, List<byte[]>> keys) {
        this(keys, "");
    }

    /// Generates new master keys.
    public static HeartbeatKeys create() {
        Map<Reader, List<byte[]>> generated = new EnumMap<>(Reader.class);
        SecureRandom random = new SecureRandom();
        for (Reader reader : Reader.values()) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            generated.put(reader, List.of(key));
        }
        return new HeartbeatKeys(generated);
    }

    /// Returns a set in which these keys sign and the keys of `others` are also accepted.
    public HeartbeatKeys followedBy(HeartbeatKeys others) {
        Map<Reader, List<byte[]>> both = new EnumMap<>(Reader.class);
        for (Reader reader : Reader.values()) {
            both.put(
                    reader,
                    Stream.concat(of(reader).stream(), others.of(reader).stream())
                            .toList());
        }
        return new HeartbeatKeys(both);
    }

    public HeartbeatKeys without(HeartbeatKeys others) {
        Map<Reader, List<byte[]>> remaining = new EnumMap<>(Reader.class);
        keys.forEach((reader, all) -> remaining.put(
                reader,
                all.stream()
                        .filter(key -> others.of(reader).stream().noneMatch(other -> Arrays.equals(key, other)))
                        .toList()));
        return new HeartbeatKeys(remaining);
    }

    /// Returns only the signing keys.
    public HeartbeatKeys first() {
        Map<Reader, List<byte[]>> signing = new EnumMap<>(Reader.class);
        keys.forEach((reader, all) -> signing.put(reader, all.subList(0, Math.min(1, all.size()))));
        return new HeartbeatKeys(signing);
    }

    /// Whether a rotation is in progress.
    public boolean isRotating() {
        return keys.values().stream().anyMatch(all -> all.size() > 1);
    }

    public List<byte[]> of(Reader reader) {
        return keys.getOrDefault(reader, List.of());
    }

    /// Returns [#NONE] if the file does not exist.
    public static HeartbeatKeys read(Path file) {
        if (!Files.exists(file)) {
            return NONE;
        }
        Map<Reader, List<byte[]>> keys = new EnumMap<>(Reader.class);
        String certificate = "";
        try {
            for (String line : Files.readAllLines(file)) {
                String[] words = line.strip().split("\\s+", 2);
                if (words[0].equals(CERTIFICATE_KEYWORD)) {
                    certificate = new BigInteger(words[1], 16).toString(16);
                } else if (!line.isBlank()) {
                    keys.computeIfAbsent(Reader.valueOf(words[0].toUpperCase(Locale.ROOT)), _ -> new ArrayList<>())
                            .add(HexFormat.of().parseHex(words[1]));
                }
            }
        } catch (IOException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new CredentialsException("failed to read " + file
                    + ": each line must be a name such as \"failover\" and 64 hexadecimal digits");
        }
        return new HeartbeatKeys(keys, certificate);
    }

    public String format() {
        StringBuilder text = new StringBuilder();
        if (!certificate.isEmpty()) {
            text.append(CERTIFICATE_KEYWORD).append(' ').append(certificate).append('\n');
        }
        for (Reader reader : Reader.values()) {
            of(reader)
                    .forEach(key -> text.append(reader.name().toLowerCase(Locale.ROOT))
                            .append(' ')
                            .append(HexFormat.of().formatHex(key))
                            .append('\n'));
        }
        return text.toString();
    }

    /// Derives a node's keys from these master keys. See [#certificate] for `certificate`.
    public HeartbeatKeys ofNode(ClusterId cluster, NodeId node, String certificate) {
        Map<Reader, List<byte[]>> derived = new EnumMap<>(Reader.class);
        byte[] info =
                ("pgbaton heartbeat " + cluster + " " + node + " " + certificate).getBytes(StandardCharsets.UTF_8);
        keys.forEach((reader, all) -> derived.put(
                reader, all.stream().map(key -> derive(key, info)).collect(Collectors.toUnmodifiableList())));
        return new HeartbeatKeys(derived, certificate);
    }

    /// HKDF with SHA-256 (RFC 5869).
    private static byte[] derive(byte[] key, byte[] info) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract().addIKM(key).thenExpand(info, KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HKDF is not available in this JVM", e);
        }
    }

    @Override
    public String toString() {
        return "HeartbeatKeys" + keys.keySet();
    }
}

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
import java.util.stream.Stream;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/// What heartbeats are signed with: they are too many for certificates. There is a key for each reader of heartbeats,
/// so that the monitor can tell genuine ones and make none that the failover service believes. In a service's folder
/// it is the key from which those of all nodes follow; in a node's folder stand its own two.
///
/// The file has a line for each, `failover 3f2a…`, in hexadecimal. A second line with the same word counts too, while
/// keys are replaced; the first one signs.
///
/// @param certificate the serial number, in hexadecimal, of the node's certificate that they were made with:
///     when that is revoked, they count no more. Empty in a service's folder
public record HeartbeatKeys(Map<Reader, List<byte[]>> keys, String certificate) {

    public static final HeartbeatKeys NONE = new HeartbeatKeys(Map.of());

    private static final int BYTES = 32;
    private static final String MADE_WITH = "certificate";

    public enum Reader {
        FAILOVER(0),
        MONITOR(1);

        private final int place;

        Reader(int place) {
            this.place = place;
        }

        /// Which of a heartbeat's hashes is for this reader.
        public int place() {
            return place;
        }
    }

    public HeartbeatKeys {
        keys = Map.copyOf(keys);
    }

    public HeartbeatKeys(Map<Reader, List<byte[]>> keys) {
        this(keys, "");
    }

    /// New ones for a fleet.
    public static HeartbeatKeys create() {
        Map<Reader, List<byte[]>> made = new EnumMap<>(Reader.class);
        SecureRandom random = new SecureRandom();
        for (Reader reader : Reader.values()) {
            byte[] key = new byte[BYTES];
            random.nextBytes(key);
            made.put(reader, List.of(key));
        }
        return new HeartbeatKeys(made);
    }

    /// These sign, and those of `others` count, too.
    public HeartbeatKeys before(HeartbeatKeys others) {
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
        Map<Reader, List<byte[]>> left = new EnumMap<>(Reader.class);
        keys.forEach((reader, all) -> left.put(
                reader,
                all.stream()
                        .filter(key -> others.of(reader).stream().noneMatch(other -> Arrays.equals(key, other)))
                        .toList()));
        return new HeartbeatKeys(left);
    }

    /// Only those that sign.
    public HeartbeatKeys first() {
        Map<Reader, List<byte[]>> signing = new EnumMap<>(Reader.class);
        keys.forEach((reader, all) -> signing.put(reader, all.subList(0, Math.min(1, all.size()))));
        return new HeartbeatKeys(signing);
    }

    /// Whether a replacement is under way.
    public boolean areSeveral() {
        return keys.values().stream().anyMatch(all -> all.size() > 1);
    }

    public List<byte[]> of(Reader reader) {
        return keys.getOrDefault(reader, List.of());
    }

    /// [#NONE] when there is no such file.
    public static HeartbeatKeys read(Path file) {
        if (!Files.exists(file)) {
            return NONE;
        }
        Map<Reader, List<byte[]>> keys = new EnumMap<>(Reader.class);
        String certificate = "";
        try {
            for (String line : Files.readAllLines(file)) {
                String[] words = line.strip().split("\\s+", 2);
                if (words[0].equals(MADE_WITH)) {
                    certificate = new BigInteger(words[1], 16).toString(16);
                } else if (!line.isBlank()) {
                    keys.computeIfAbsent(Reader.valueOf(words[0].toUpperCase(Locale.ROOT)), _ -> new ArrayList<>())
                            .add(HexFormat.of().parseHex(words[1]));
                }
            }
        } catch (IOException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new CredentialsProblem(
                    file + " cannot be read: lines such as \"failover\" and 64 hexadecimal digits are expected");
        }
        return new HeartbeatKeys(keys, certificate);
    }

    public String written() {
        StringBuilder text = new StringBuilder();
        if (!certificate.isEmpty()) {
            text.append(MADE_WITH).append(' ').append(certificate).append('\n');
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

    /// Those of one node, made from the services'; `certificate` as in [#certificate].
    public HeartbeatKeys ofNode(ClusterId cluster, NodeId node, String certificate) {
        Map<Reader, List<byte[]>> own = new EnumMap<>(Reader.class);
        byte[] whose =
                ("pgbaton heartbeat " + cluster + " " + node + " " + certificate).getBytes(StandardCharsets.UTF_8);
        keys.forEach((reader, all) ->
                own.put(reader, all.stream().map(key -> derive(key, whose)).toList()));
        return new HeartbeatKeys(own, certificate);
    }

    /// HKDF with SHA-256 (RFC 5869).
    private static byte[] derive(byte[] key, byte[] whose) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract().addIKM(key).thenExpand(whose, BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HKDF is part of Java 25", e);
        }
    }

    @Override
    public String toString() {
        return "HeartbeatKeys" + keys.keySet();
    }
}

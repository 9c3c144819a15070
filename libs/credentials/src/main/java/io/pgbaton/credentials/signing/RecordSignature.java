package io.pgbaton.credentials.signing;

import io.pgbaton.credentials.signing.ReplayDetector.Stamp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The value of the header [RecordSigner#HEADER]: version 1, the form, the stamp, the signer with a two-byte length
/// prefix, and the signature. Numbers are big-endian.
///
/// @param signer the certificate in DER or, for [Form#KEYED_HASH], the hexadecimal serial number of the certificate
///   that the keys are bound to
/// @param signature the signature or, for [Form#KEYED_HASH], one 16-byte HMAC each for the failover service and the
///   monitor
@SuppressWarnings("ArrayRecordComponent") // never compared
record RecordSignature(Form form, Stamp stamp, byte[] signer, byte[] signature) {

    enum Form {
        CERTIFICATE((byte) 0),
        KEYED_HASH((byte) 1);

        private final byte encoded;

        Form(byte encoded) {
            this.encoded = encoded;
        }

        static Optional<Form> of(byte encoded) {
            for (Form form : values()) {
                if (form.encoded == encoded) {
                    return Optional.of(form);
                }
            }
            return Optional.empty();
        }
    }

    private static final byte VERSION = 1;
    private static final int FIXED_BYTES = 2 + 3 * Long.BYTES + Short.BYTES;
    private static final int MAX_BYTES = 8_192;
    /// Separates record signatures from other uses of the same key.
    private static final byte[] DOMAIN_SEPARATOR = "pgbaton record".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] EMPTY = {};

    /// Creates a header without a signature.
    static RecordSignature unsigned(Form form, Stamp stamp, byte[] signer) {
        return new RecordSignature(form, stamp, signer, EMPTY);
    }

    RecordSignature with(byte[] signed) {
        return new RecordSignature(form, stamp, signer, signed);
    }

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + signer.length + signature.length);
        writePrefix(out);
        return out.put(signature).array();
    }

    private void writePrefix(ByteBuffer out) {
        out.put(VERSION).put(form.encoded);
        out.putLong(stamp.producerId()).putLong(stamp.number()).putLong(stamp.millis());
        out.putShort((short) signer.length).put(signer);
    }

    /// Returns empty if the header is malformed.
    static Optional<RecordSignature> read(byte[] header) {
        if (header.length < FIXED_BYTES || header.length > MAX_BYTES || header[0] != VERSION) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(header, 1, header.length - 1);
        Optional<Form> form = Form.of(in.get());
        Stamp stamp = new Stamp(in.getLong(), in.getLong(), in.getLong());
        int length = Short.toUnsignedInt(in.getShort());
        if (form.isEmpty() || length > in.remaining()) {
            return Optional.empty();
        }
        byte[] signer = new byte[length];
        in.get(signer);
        byte[] signature = new byte[in.remaining()];
        in.get(signature);
        return Optional.of(new RecordSignature(form.get(), stamp, signer, signature));
    }

    /// Returns the signed content: everything that a consumer relies on, except the offset, which the producer does
    /// not know.
    List<byte[]> content(String topic, byte @Nullable [] key, byte @Nullable [] value) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(
                DOMAIN_SEPARATOR.length + Short.BYTES + name.length + FIXED_BYTES + signer.length + 2 * Integer.BYTES);
        out.put(DOMAIN_SEPARATOR).putShort((short) name.length).put(name);
        writePrefix(out);
        out.putInt(key == null ? -1 : key.length).putInt(value == null ? -1 : value.length);
        return List.of(out.array(), key == null ? EMPTY : key, value == null ? EMPTY : value);
    }
}

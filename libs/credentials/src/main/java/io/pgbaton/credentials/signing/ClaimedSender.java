package io.pgbaton.credentials.signing;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The sender and sequence number that a report's signature header claims. They are authentic only after
/// [RecordVerifier] has accepted the record.
public record ClaimedSender(String serial, long producerId, long number) {

    /// Returns empty if the header is malformed or does not belong to a node's report.
    public static Optional<ClaimedSender> of(byte[] header) {
        return RecordSignature.read(header)
                .filter(signature -> signature.form() == RecordSignature.Form.KEYED_HASH)
                .map(signature -> new ClaimedSender(
                        new String(signature.signer(), StandardCharsets.ISO_8859_1),
                        signature.stamp().producerId(),
                        signature.stamp().number()));
    }
}

package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The changed part of a control host's CA directory.
///
/// @param refusal why the caller gets no files. It still gets `hosts`, which tells a removed host to stop
public record CaCopy(
        ControlHosts hosts, List<Part> parts, @Nullable String refusal) {

    /// All files of one hash bucket of a subdirectory, by name. The contents are bytes, because the JSON codec
    /// replaces line breaks in strings.
    public record Part(String directory, int bucket, String version, Map<String, byte[]> files) {
        /// Returns a file as ISO 8859-1, which preserves any bytes.
        public String text(String name) {
            return new String(files.getOrDefault(name, new byte[0]), StandardCharsets.ISO_8859_1);
        }

        public String key() {
            return directory + "/" + bucket;
        }
    }

    /// The version of each [Part#key] that the caller has. It is the signed content of the request.
    public record Versions(Map<String, String> parts) {}

    /// Requests the changes from another control host. Throws a [CredentialsException] on failure.
    public static CaCopy fetch(String host, Versions known, LiveCredentials own, Instant now) {
        return switch (new IssuerClient(ControlHosts.url(host, Identity.Kind.FAILOVER), own.trustManager())
                .copy(RenewalRequest.of(own.current().tls(), now.toEpochMilli(), List.of(JsonCodec.write(known))))) {
            case IssuerClient.Success(CaCopy copy) -> copy;
            case IssuerClient.Refused(String reason) -> throw new CredentialsException(reason);
            case IssuerClient.Unavailable(String reason) -> throw new CredentialsException(reason);
        };
    }

    @Override
    public String toString() {
        return "CaCopy[" + parts.size() + " parts]";
    }
}

package io.pgbaton.notifier.api;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// The entity tag of the subscriptions, such as `"17-5f0a11c3"`. It consists of the edition of the API-managed
/// subscriptions and a checksum of the whole response, which also covers this instance's file. `If-Match` compares
/// only the edition.
final class SubscriptionsETag {

    private static final Pattern TAG = Pattern.compile("\"?(\\d{1,18})(-[0-9a-f]+)?\"?");
    private static final String ANY = "*";

    private SubscriptionsETag() {}

    static String of(long edition, byte[] body) {
        CRC32 checksum = new CRC32();
        checksum.update(body);
        return "\"" + edition + "-" + Long.toHexString(checksum.getValue()) + "\"";
    }

    /// Parses a tag. Returns an empty edition for `*`, and an empty result for a malformed tag.
    static Optional<OptionalLong> read(String tag) {
        if (tag.strip().equals(ANY)) {
            return Optional.of(OptionalLong.empty());
        }
        Matcher matcher = TAG.matcher(tag.strip());
        return matcher.matches() ? Optional.of(OptionalLong.of(Long.parseLong(matcher.group(1)))) : Optional.empty();
    }
}

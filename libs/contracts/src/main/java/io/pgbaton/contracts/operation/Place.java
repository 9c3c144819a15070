package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.report.NodeProfile;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's `location`, or the host in its `conninfo`. Exactly one is set, and letter case is ignored.
public record Place(@Nullable String location, @Nullable String host) {

    public Place {
        if ((location == null) == (host == null)) {
            throw new IllegalArgumentException("specify either a location or a host");
        }
        location = location == null ? null : requireName("location", location).toLowerCase(Locale.ROOT);
        host = host == null ? null : requireName("host", host).toLowerCase(Locale.ROOT);
    }

    static String requireName(String kind, String name) {
        if (name.isBlank() || name.length() > 253) {
            throw new IllegalArgumentException("a " + kind + " must have 1 to 253 characters");
        }
        return name;
    }

    public boolean contains(NodeProfile node) {
        if (location != null) {
            return location.equalsIgnoreCase(node.election().location());
        }
        Map<String, String> keywords = node.address().keywords();
        return Stream.of("host", "hostaddr")
                .anyMatch(keyword -> keywords.getOrDefault(keyword, "").equalsIgnoreCase(host));
    }

    @Override
    public String toString() {
        return location != null ? "location " + location : "host " + host;
    }
}

package io.pgbaton.contracts.id;

import java.util.Locale;
import java.util.Optional;

/// Validates a `node_name`, which is used verbatim as a standby's `application_name` and in
/// `synchronous_standby_names`. PostgreSQL replaces non-ASCII characters there, truncates after 63 bytes, ignores
/// case and treats `*` as a wildcard. Commits would wait forever for a standby whose name PostgreSQL had altered.
public final class NodeName {

    public static final int LONGEST = 63;

    /// The rule, as text for error messages.
    public static final String ALLOWED =
            "1 to 63 characters from A-Z, a-z, 0-9, _, - and ., not starting with -, . or \"pgbaton-\"";

    private static final String RESERVED_PREFIX = "pgbaton-";

    private NodeName() {}

    public static boolean isUsable(String name) {
        boolean validStart = !name.isEmpty() && name.charAt(0) != '-' && name.charAt(0) != '.';
        return validStart
                && name.length() <= LONGEST
                && name.chars().allMatch(NodeName::isAllowedCharacter)
                && !folded(name).startsWith(RESERVED_PREFIX);
    }

    /// Returns what is expected if the name is invalid. A numeric name must equal the node's own `node_id`, because
    /// commands that accept either a name or an ID interpret a number as an ID.
    public static Optional<String> problem(String name, int nodeId) {
        if (!isUsable(name)) {
            return Optional.of(ALLOWED);
        }
        boolean number = name.chars().allMatch(c -> c >= '0' && c <= '9');
        return number && !name.equals(Integer.toString(nodeId))
                ? Optional.of("a non-numeric name or this node's own node_id (" + nodeId
                        + "), because any other number would refer to another node")
                : Optional.empty();
    }

    /// Returns the `application_name` of a server that streams from a cluster to which it does not belong. No member
    /// can have this name, so the server confirms no synchronous commit (rule E2).
    public static String ofOutsider(ClusterId cluster, String name) {
        String full = RESERVED_PREFIX + cluster + "-" + name;
        return full.substring(0, Math.min(full.length(), LONGEST));
    }

    /// Whether PostgreSQL considers the two names equal.
    public static boolean same(String one, String two) {
        return folded(one).equals(folded(two));
    }

    /// Returns the name in the form that PostgreSQL compares.
    public static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private static boolean isAllowedCharacter(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '_'
                || c == '-'
                || c == '.';
    }
}

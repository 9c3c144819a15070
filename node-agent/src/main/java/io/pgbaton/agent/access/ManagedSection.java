package io.pgbaton.agent.access;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.contracts.operation.AccessSyntax;
import io.pgbaton.contracts.operation.ClientAccess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The part of an authentication file that pgbaton writes. The rest of the file belongs to the administrator.
final class ManagedSection {

    private static final String BEGIN = "# BEGIN pgbaton: change this section with `pgbaton cluster hba`";
    private static final String END = "# END pgbaton";

    private ManagedSection() {}

    /// Replaces the section, or adds it at the top. Without lines, the section is removed.
    static String with(String text, List<String> lines) {
        String section = lines.isEmpty() ? "" : BEGIN + "\n" + String.join("\n", lines) + "\n" + END + "\n";
        int end = text.indexOf("\n" + END);
        int begin = text.lastIndexOf(BEGIN, end);
        if (begin < 0) {
            return section + text;
        }
        int rest = text.indexOf('\n', end + 1);
        return text.substring(0, begin) + section + (rest < 0 ? "" : text.substring(rest + 1));
    }

    /// Returns the local rules, narrowed to one role. Placed before the managed rules, they keep its logins working.
    static Stream<HbaRule> rulesOf(String role, Set<String> groups, List<HbaRule> local) {
        return local.stream()
                .filter(rule -> appliesTo(rule.user(), role, groups))
                .map(rule ->
                        new HbaRule(rule.type(), rule.database(), HbaRule.name(role), rule.address(), rule.method()));
    }

    private static boolean appliesTo(String user, String role, Set<String> groups) {
        String unquoted = user.replace("\"", "");
        if (unquoted.startsWith("/")) {
            return Pattern.compile(unquoted.substring(1)).matcher(role).find();
        }
        return user.equals("all")
                || user.equals(HbaRule.name(role))
                || (user.startsWith("+") && groups.contains(unquoted.substring(1)));
    }

    /// Returns why the control plane may not set these rules. Any role can own data or become a superuser later.
    static Optional<String> refusal(ClientAccess.Rules rules, Set<String> allowed) {
        return Stream.concat(
                        rules.hba().stream().flatMap(ManagedSection::methodsIn),
                        rules.ident().stream().map(_ -> "map"))
                .filter(method -> !allowed.contains(method))
                .findFirst()
                .map(
                        method -> method
                                + " could give superuser access without the role's password; add it to allowed_auth_methods in this node's agent.conf");
    }

    /// Examines every field that PostgreSQL could read as the method, however it interprets the address.
    private static Stream<String> methodsIn(String line) {
        return AccessSyntax.fields(line).stream()
                .skip(3)
                .flatMap(field -> AccessSyntax.items(field).stream())
                .map(item -> item.replace("\"", "").replaceFirst("=.*", ""))
                .filter(AgentConfig.Automation.RESTRICTED_AUTH_METHODS::contains);
    }
}

package io.pgbaton.agent.access;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The authentication rules of a server, without secrets. They are compared by their effect, so another order, a
/// wider rule or an additional client is not a difference.
public record AdmittedClients(List<HbaRule> hba, List<String> ident) {

    private static final String REJECT = "reject";

    public AdmittedClients {
        hba = hba == null ? List.of() : List.copyOf(hba);
        ident = ident == null ? List.of() : List.copyOf(ident);
    }

    /// Returns the rules of `primary` whose clients this server would reject, or would ask for other credentials.
    ///
    /// @param roles the agents' roles, whose logins are tested directly
    /// @param hosts the addresses of both servers, since a file often lists only its own host or only the others
    public List<String> missingRules(AdmittedClients primary, Set<String> roles, Supplier<List<InetAddress>> hosts) {
        if (hba.equals(primary.hba)) {
            return List.of();
        }
        Set<String> users = roles.stream().map(HbaRule::name).collect(Collectors.toSet());
        List<InetAddress> own = hosts.get();
        return primary.hba.stream()
                .filter(rule -> !rule.method().equals(REJECT))
                .flatMap(rule -> Stream.concat(
                                Stream.of(rule),
                                hba.stream()
                                        .filter(other -> !isCompatible(rule.method(), other.method()))
                                        .flatMap(other -> rule.overlap(other).stream()))
                        .filter(client -> !users.contains(client.user()) && !isMirrored(client, own))
                        .filter(client -> !isCompatible(rule.method(), methodFor(client))
                                && primary.methodFor(client).equals(rule.method()))
                        .limit(1))
                .map(HbaRule::line)
                .distinct()
                .toList();
    }

    /// Whether a rule for the address of one server exists here for the address of the other.
    private boolean isMirrored(HbaRule client, List<InetAddress> servers) {
        return servers.stream().anyMatch(client::isFrom)
                && hba.stream()
                        .filter(rule -> servers.stream().anyMatch(rule::isFrom))
                        .anyMatch(rule -> isCompatible(
                                client.method(),
                                methodFor(new HbaRule(
                                        client.type(), client.database(), client.user(), rule.address(), ""))));
    }

    /// Returns the mappings that a rule of `primary` uses and this server lacks.
    public List<String> missingMappings(AdmittedClients primary) {
        return primary.ident.stream()
                .filter(line -> !ident.contains(line))
                .filter(line ->
                        primary.hba.stream().anyMatch(rule -> rule.method().endsWith(" map=" + line.split(" ", 2)[0])))
                .toList();
    }

    String methodFor(HbaRule client) {
        return hba.stream()
                .filter(rule -> rule.covers(client))
                .findFirst()
                .map(HbaRule::method)
                .orElse(REJECT);
    }

    /// The method `md5` also accepts SCRAM passwords.
    private static boolean isCompatible(String expected, String offered) {
        return offered.equals(expected)
                || offered.equals("trust")
                || offered.equals(expected.replace("scram-sha-256", "md5"));
    }
}

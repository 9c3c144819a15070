package io.pgbaton.agent.access;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.ClientAccess;
import io.pgbaton.contracts.operation.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Brings the managed section of this node's authentication files in line with the view.
public record ManagedAccess(
        ServerContext server, ClusterView view, ServerSettings settings, Map<String, Set<String>> groups) {

    /// Unlike `pg_has_role`, this gives a superuser no implicit memberships.
    private static final String GROUPS = """
        WITH RECURSIVE m(id) AS (
            SELECT oid FROM pg_catalog.pg_roles WHERE rolname = ?
            UNION SELECT roleid FROM pg_catalog.pg_auth_members, m WHERE member = id)
        SELECT pg_catalog.pg_get_userbyid(id) FROM m
        """;

    public static ManagedAccess read(ServerContext server, ClusterView view, Connection connection)
            throws SQLException {
        Map<String, Set<String>> groups = new TreeMap<>();
        for (String role : rolesOf(server.config(), view)) {
            groups.put(role, Set.copyOf(Jdbc.column(connection, GROUPS, role)));
        }
        return new ManagedAccess(
                server, view, ServerSettings.read(connection, server.directory().path()), groups);
    }

    /// Returns the roles with which the cluster's agents and standbys log in.
    public static Set<String> rolesOf(AgentConfig config, ClusterView view) {
        return Stream.concat(
                        config.roles().stream(),
                        view.members().stream()
                                .filter(member -> MemberAddress.of(member).isPresent())
                                .flatMap(member ->
                                        Conninfo.parse(
                                                member.profile().address().conninfo())
                                                .get("user")
                                                .stream()))
                .collect(Collectors.toSet());
    }

    private ClientAccess wanted() {
        return view.policy().managedState().clientAccess();
    }

    /// Returns why this node cannot use the rules that `operation` would set.
    public Optional<String> validate(Operation operation) throws IOException {
        return rejection(wanted().after(operation));
    }

    /// A reload must not activate an administrator's unfinished edit.
    private Optional<String> rejection(ClientAccess.Rules rules) throws IOException {
        Set<Path> files = changes(rules).keySet();
        Optional<String> refusal = ManagedSection.refusal(
                        rules, server.config().automation().allowedAuthMethods())
                .or(() -> files.stream()
                        .map(file -> file.resolveSibling(""))
                        .filter(directory -> !Files.isWritable(directory))
                        .findFirst()
                        .map(directory -> "the agent cannot write to " + directory))
                .or(
                        () -> AccessFiles.of(settings)
                                .changedSince(settings.loaded())
                                .map(
                                        file -> file
                                                + " has changes that are not loaded; check them and run `pgbaton node service --action=reload`"));
        if (refusal.isPresent()) {
            return refusal;
        }
        AuthenticationTrial trial = new AuthenticationTrial(server, settings);
        Optional<String> invalid =
                trial.ofFiles(Map.of("hba_file", settings.next("hba_file"), "ident_file", settings.next("ident_file")));
        return invalid.isPresent()
                ? invalid
                : trial.ofRules(
                        Stream.concat(rules.hba().stream(), agentRules()).toList(), rules.ident());
    }

    /// Writes the view's rules and reloads the server, or changes nothing and returns the reason.
    ///
    /// @param reload whether to reload unchanged files too, which an interrupted agent may not have done
    public Optional<String> apply(boolean reload) throws IOException, SQLException {
        Map<Path, String> changes = changes(wanted().rules());
        Optional<String> rejection = changes.isEmpty() ? Optional.empty() : rejection(wanted().rules());
        if (rejection.isPresent() || (changes.isEmpty() && !reload)) {
            return rejection;
        }
        for (Map.Entry<Path, String> change : changes.entrySet()) {
            DurableFiles.replace(change.getKey(), change.getValue().getBytes(StandardCharsets.ISO_8859_1));
        }
        server.reloadAndWait();
        return Optional.empty();
    }

    private Stream<String> agentRules() {
        List<HbaRule> local = AccessFiles.read(
                        settings.path("hba_file"),
                        settings.path("ident_file"),
                        text -> ManagedSection.with(text, List.of()))
                .hba();
        return groups.entrySet().stream()
                .flatMap(role -> ManagedSection.rulesOf(role.getKey(), role.getValue(), local))
                .map(HbaRule::line)
                .distinct();
    }

    private Map<Path, String> changes(ClientAccess.Rules rules) throws IOException {
        List<String> hba = new ArrayList<>();
        if (!rules.hba().isEmpty()) {
            hba.add("# Copies of this file's other rules, for the agents and replication");
            agentRules().forEach(hba::add);
            hba.add("# The cluster's rules");
            hba.addAll(rules.hba());
        }
        Map<Path, String> changes = new LinkedHashMap<>();
        addChange(changes, settings.path("ident_file"), rules.ident());
        addChange(changes, settings.path("hba_file"), hba);
        return changes;
    }

    /// Works on single bytes, which preserves the rest of a file in any encoding.
    private static void addChange(Map<Path, String> changes, Path file, List<String> section) throws IOException {
        boolean exists = Files.exists(file);
        String before = exists ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        String after = ManagedSection.with(
                before,
                section.stream()
                        .map(line -> new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
                        .toList());
        if (!after.equals(before)) {
            changes.put(exists ? file.toRealPath() : file, after);
        }
    }
}

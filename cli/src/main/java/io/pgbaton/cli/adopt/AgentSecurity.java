package io.pgbaton.cli.adopt;

import io.pgbaton.cli.security.EnrolledNode;
import io.pgbaton.credentials.CredentialsDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// How an adopted agent authenticates itself.
///
/// @param credentials the directory with its certificate and keys
/// @param createdByJoin whether `--join` created the credentials, in which case `--undo` removes them
/// @param insecure whether other hosts may connect without certificates
/// @param secret the cluster secret, or empty if there is none
record AgentSecurity(Optional<Path> credentials, boolean createdByJoin, boolean insecure, String secret) {

    static final String CREATED_MARKER = "  # made by --join, removed by --undo";

    private static final Set<String> YES = Set.of("yes", "true", "on", "1");

    /// Keeps existing credentials, whether agent.conf names them or they are in the default directory of `pgbaton
    /// node enrol`.
    static AgentSecurity of(ConfLines conf, boolean joins, boolean insecure, String secret) {
        Optional<Path> named = conf.get("credentials").map(Path::of);
        Path directory = named.orElseGet(() -> EnrolledNode.defaultCredentialsDirectory(conf.file()));
        boolean exists = named.isPresent() || Files.exists(new CredentialsDirectory(directory).certificate());
        return new AgentSecurity(
                Optional.of(directory).filter(_ -> joins || exists),
                joins || createdDirectory(conf).isPresent(),
                insecure || conf.get("insecure").filter(YES::contains).isPresent(),
                secret);
    }

    /// Returns the credentials directory if agent.conf marks it as created by `adopt`.
    static Optional<Path> createdDirectory(ConfLines conf) {
        return conf.lines().stream().anyMatch(line -> line.startsWith("credentials=") && line.endsWith(CREATED_MARKER))
                ? conf.get("credentials").map(Path::of)
                : Optional.empty();
    }
}

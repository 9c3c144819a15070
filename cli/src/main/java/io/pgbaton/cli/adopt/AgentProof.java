package io.pgbaton.cli.adopt;

import io.pgbaton.cli.enrol.EnrolledNode;
import io.pgbaton.credentials.CredentialsFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// How an adopted agent authenticates itself.
///
/// @param credentials the directory with its certificate and keys
/// @param made whether `--join` created the credentials, in which case `--undo` removes them
/// @param insecure whether other hosts may connect without certificates
/// @param secret the cluster secret, or empty if there is none
record AgentProof(Optional<Path> credentials, boolean made, boolean insecure, String secret) {

    static final String MADE = "  # made by --join, removed by --undo";

    private static final Set<String> YES = Set.of("yes", "true", "on", "1");

    /// Keeps existing credentials, whether agent.conf names them or they are in the default directory of `pgbaton
    /// node enrol`.
    static AgentProof of(ConfLines conf, boolean joins, boolean insecure, String secret) {
        Optional<Path> named = conf.get("credentials").map(Path::of);
        Path folder = named.orElseGet(() -> EnrolledNode.folderBeside(conf.file()));
        boolean isThere = named.isPresent() || Files.exists(new CredentialsFolder(folder).certificate());
        return new AgentProof(
                Optional.of(folder).filter(_ -> joins || isThere),
                joins || madeIn(conf).isPresent(),
                insecure || conf.get("insecure").filter(YES::contains).isPresent(),
                secret);
    }

    /// Returns the credentials directory if agent.conf marks it as created by `adopt`.
    static Optional<Path> madeIn(ConfLines conf) {
        return conf.lines().stream().anyMatch(line -> line.startsWith("credentials=") && line.endsWith(MADE))
                ? conf.get("credentials").map(Path::of)
                : Optional.empty();
    }
}

package io.pgbaton.agent.access;

import io.pgbaton.agent.postgres.ConfigurationFiles;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.operation.AccessSyntax;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A server's `pg_hba.conf` and `pg_ident.conf`, with the files that they refer to.
public record AccessFiles(List<Path> files, List<HbaRule> hba, List<String> ident) {

    private static final int MAX_DEPTH = 3;

    public static AccessFiles of(ServerSettings settings) {
        return read(settings.path("hba_file"), settings.path("ident_file"), UnaryOperator.identity());
    }

    static AccessFiles read(Path hbaFile, Path identFile, UnaryOperator<String> filter) {
        ConfigurationFiles hba = ConfigurationFiles.read(List.of(hbaFile), filter.andThen(AccessSyntax::rules));
        ConfigurationFiles ident = ConfigurationFiles.read(List.of(identFile), filter.andThen(AccessSyntax::rules));
        List<Path> files = new ArrayList<>(hba.files());
        files.addAll(ident.files());
        List<HbaRule> rules = hba.lines().stream()
                .flatMap(line ->
                        HbaRule.parse(line.text(), item -> expand(item, line.file(), files, MAX_DEPTH)).stream())
                .toList();
        return new AccessFiles(
                files,
                rules,
                ident.lines().stream()
                        .map(line -> line.text().replace("\"", ""))
                        .toList());
    }

    private static Stream<String> expand(String item, Path from, List<Path> files, int depth) {
        if (!item.startsWith("@") || depth == 0) {
            return Stream.of(item);
        }
        Path file = from.resolveSibling(item.substring(1).replace("\"", ""));
        files.add(file);
        return AccessSyntax.rules(ConfigurationFiles.text(file)).stream()
                .flatMap(line -> AccessSyntax.items(line).stream())
                .flatMap(each -> expand(each, file, files, depth - 1));
    }

    /// Returns a file that was written after the server loaded it. A time in the future proves nothing.
    public Optional<Path> changedSince(Instant loaded) {
        return files.stream()
                .filter(Files::isRegularFile)
                .filter(file -> file.toFile().lastModified() > loaded.toEpochMilli()
                        && file.toFile().lastModified() <= System.currentTimeMillis())
                .findFirst();
    }

    public AdmittedClients clients() {
        return new AdmittedClients(
                hba.stream().map(HbaRule::withoutPrivateOptions).toList(), ident);
    }
}

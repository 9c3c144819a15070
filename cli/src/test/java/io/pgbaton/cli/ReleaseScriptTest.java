package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scripts/release` with a temporary GnuPG key and a small tarball, and verifies the result as SECURITY.md
/// describes.
class ReleaseScriptTest {

    private static final String SCRIPT =
            Path.of("..", "scripts", "release").toAbsolutePath().normalize().toString();

    @TempDir
    private Path directory;

    private record Ended(int status, String output) {}

    private Ended run(Path folder, String... command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("GNUPGHOME", directory.resolve("keys").toString());
        builder.environment().put("SECURITY_PAGE", directory.resolve("page").toString());
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    private void good(Path folder, String... command) throws IOException, InterruptedException {
        Ended ended = run(folder, command);
        assertThat(ended.status())
                .as(String.join(" ", command) + ": " + ended.output())
                .isZero();
    }

    @BeforeEach
    void makeKeyAndTarball() throws IOException, InterruptedException {
        Files.createDirectory(
                directory.resolve("keys"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        String user = "release@example.org";
        good(directory, "gpg", "--batch", "--passphrase", "", "--quick-generate-key", user, "ed25519", "sign", "1d");
        Path lists = Files.createDirectories(directory.resolve("pgbaton-1.2.3/lib/agent"));
        Files.writeString(lists.resolve("sbom.json"), "{}");
        good(directory, "tar", "-czf", "built.tar.gz", "pgbaton-1.2.3");
    }

    @AfterEach
    void stopGpgAgent() throws IOException, InterruptedException {
        good(directory, "gpgconf", "--kill", "all");
    }

    @Test
    void signsReleaseAndDetectsTampering() throws IOException, InterruptedException {
        Path release = directory.resolve("release");
        String[] make = {
            SCRIPT, "release@example.org", directory.resolve("built.tar.gz").toString(), release.toString()
        };
        Files.writeString(directory.resolve("page"), "no key\n");
        assertThat(run(directory, make).output())
                .contains("does not name the key")
                .hasLineCount(1);
        assertThat(release).doesNotExist();

        String key = run(directory, "gpg", "--with-colons", "--fingerprint", "release@example.org")
                .output()
                .replaceFirst("(?s).*?\nfpr:+([0-9A-F]{40}):.*", "$1");
        Files.writeString(directory.resolve("page"), key.replaceAll("(.{4})", "$1 "));
        good(directory, make);

        try (var files = Files.list(release)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "pgbaton-1.2.3.tar.gz",
                            "pgbaton-1.2.3-agent.sbom.json",
                            "pgbaton-release.asc",
                            "SHA256SUMS",
                            "SHA256SUMS.asc");
        }
        List<String> check = List.of("sha256sum", "--check", "--ignore-missing", "SHA256SUMS");
        good(release, "gpg", "--verify", "SHA256SUMS.asc", "SHA256SUMS");
        good(release, check.toArray(String[]::new));
        Files.writeString(release.resolve("pgbaton-1.2.3.tar.gz"), "something else");
        assertThat(run(release, check.toArray(String[]::new)).status()).isNotZero();
        Files.writeString(release.resolve("SHA256SUMS"), "");
        assertThat(run(release, "gpg", "--verify", "SHA256SUMS.asc", "SHA256SUMS")
                        .output())
                .contains("BAD signature");
    }
}

package io.pgbaton.fleet.scripts;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scripts/release` with a temporary GnuPG key and a small tarball, and verifies the result as SECURITY.md
/// describes.
@Tag("tools")
class ReleaseScriptTest {

    @TempDir
    private Path directory;

    private record Result(int status, String output) {}

    private Result run(Path workingDirectory, String... command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("GNUPGHOME", directory.resolve("keys").toString());
        builder.environment().put("SECURITY_PAGE", directory.resolve("page").toString());
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    private void assertSucceeds(Path workingDirectory, String... command) throws IOException, InterruptedException {
        Result result = run(workingDirectory, command);
        assertThat(result.status())
                .as(String.join(" ", command) + ": " + result.output())
                .isZero();
    }

    @BeforeEach
    void makeKeyAndTarball() throws IOException, InterruptedException {
        Files.createDirectory(
                directory.resolve("keys"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        String user = "release@example.org";
        assertSucceeds(
                directory, "gpg", "--batch", "--passphrase", "", "--quick-generate-key", user, "ed25519", "sign", "1d");
        Path lists = Files.createDirectories(directory.resolve("pgbaton-1.2.3/lib/agent"));
        Files.writeString(lists.resolve("sbom.json"), "{}");
        assertSucceeds(directory, "tar", "-czf", "built.tar.gz", "pgbaton-1.2.3");
    }

    @AfterEach
    void stopGpgAgent() throws IOException, InterruptedException {
        assertSucceeds(directory, "gpgconf", "--kill", "all");
    }

    @Test
    void signsReleaseAndDetectsTampering() throws IOException, InterruptedException {
        StubCheckout checkout = new StubCheckout(directory);
        Path release = directory.resolve("release");
        String[] releaseCommand = {
            checkout.root().resolve("scripts/release").toString(),
            "release@example.org",
            directory.resolve("built.tar.gz").toString(),
            release.toString()
        };
        Files.writeString(directory.resolve("page"), "no key\n");
        assertThat(run(directory, releaseCommand).output())
                .contains("does not name the key")
                .hasLineCount(1);
        assertThat(release).doesNotExist();

        String key = run(directory, "gpg", "--with-colons", "--fingerprint", "release@example.org")
                .output()
                .replaceFirst("(?s).*?\nfpr:+([0-9A-F]{40}):.*", "$1");
        Files.writeString(directory.resolve("page"), key.replaceAll("(.{4})", "$1 "));
        checkout.verify("--quick");
        assertThat(run(directory, releaseCommand).output())
                .contains("without skips: first second.")
                .hasLineCount(1);
        checkout.verify("--long");
        checkout.shell("echo change >source");
        assertThat(run(directory, releaseCommand).output()).contains("uncommitted changes");
        checkout.commit();
        assertThat(run(directory, releaseCommand).output()).contains("without skips: unit first second.");
        assertThat(release).doesNotExist();

        checkout.verify("--long");
        checkout.commit();
        assertSucceeds(directory, releaseCommand);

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
        assertSucceeds(release, "gpg", "--verify", "SHA256SUMS.asc", "SHA256SUMS");
        assertSucceeds(release, check.toArray(String[]::new));
        Files.writeString(release.resolve("pgbaton-1.2.3.tar.gz"), "something else");
        assertThat(run(release, check.toArray(String[]::new)).status()).isNotZero();
        Files.writeString(release.resolve("SHA256SUMS"), "");
        assertThat(run(release, "gpg", "--verify", "SHA256SUMS.asc", "SHA256SUMS")
                        .output())
                .contains("BAD signature");
    }
}

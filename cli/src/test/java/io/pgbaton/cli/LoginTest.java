package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the CLI authenticates to services and verifies their certificates.
class LoginTest {

    @TempDir
    Path home;

    private Run run(StubService service, Map<String, String> environment, String... more) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("HOME", home.toString());
        return Run.in(all, home, Terminal.plain(), Run.words("cluster show --monitor-url " + service.url(), more));
    }

    private Path token(String name, String content) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void usesTokenSourcesInOrderOfPrecedence() throws IOException {
        try (StubService service = new StubService().returning("/api/v1/clusters", List.of())) {
            run(service, Map.of());
            token(".config/pgbaton/token", "own\n");
            run(service, Map.of());
            run(service, Map.of("PGBATON_TOKEN_COMMAND", "echo ring; echo user: alice"));
            run(service, Map.of("PGBATON_TOKEN_FILE", token("other", "file").toString()));
            run(service, Map.of("PGBATON_TOKEN", "env"));
            run(
                    service,
                    Map.of("PGBATON_TOKEN", "env"),
                    "--token-file",
                    home.resolve("other").toString());

            assertThat(service.authorizationHeaders())
                    .containsExactly("", "Bearer own", "Bearer ring", "Bearer file", "Bearer env", "Bearer file");
        }
    }

    @Test
    void loginLinkContainsCodeInsteadOfToken() {
        Map<String, String> environment = Map.of("PGBATON_TOKEN", "secret", "HOME", home.toString());
        try (StubService service =
                new StubService().returning("/api/v1/session/link", Map.of("code", "4f2a", "seconds", 600))) {
            String link = "token link --monitor-url " + service.url();
            assertThat(Run.in(environment, home, Terminal.plain(), Run.words(link))
                            .out())
                    .isEqualTo(service.url() + "/login#code=4f2a\n");
            assertThat(Run.in(environment, home, Terminal.plain(), Run.words(link, "--page", "https://page/"))
                            .out())
                    .isEqualTo("https://page/login#code=4f2a\n");
            assertThat(service.authorizationHeaders()).containsOnly("Bearer secret");
        }
    }

    @Test
    void rejectsWorldReadableTokenFile() throws IOException {
        Path file = token("t", "x");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        try (StubService service = new StubService()) {
            assertThat(run(service, Map.of(), "--token-file", file.toString()).err())
                    .contains("is accessible to other users: run chmod 0600 " + file);
            assertThat(service.requests()).isEmpty();
        }
    }

    @Test
    void reportsAuthenticationErrorsOnOneLine() {
        try (StubService service = new StubService()
                .failing("/api/v1/clusters", 401, "The token of alice is revoked")
                .failing("/api/v1/clusters", 401, "The token of alice is revoked")
                .failing("/api/v1/clusters", 403, "alice is viewer of orders")) {
            assertThat(run(service, Map.of()).err())
                    .startsWith(
                            "pgbaton: the monitor service requires authentication: provide a token with --token-file")
                    .hasLineCount(1);
            assertThat(run(service, Map.of("PGBATON_TOKEN", "x")).err())
                    .isEqualTo(
                            "pgbaton: the monitor service rejected your credentials: The token of alice is revoked\n");
            assertThat(run(service, Map.of("PGBATON_TOKEN", "x")))
                    .isEqualTo(new Run(ExitCode.BAD_CONFIG, "", "pgbaton: alice is viewer of orders\n"));
        }
    }

    @Test
    void verifiesServerAndPresentsClientCertificate() throws IOException {
        CertificateAuthority authority =
                CertificateAuthority.create(new CaDirectory(home.resolve("authority")), "prod", InstantSource.system());
        CredentialsWriter issuer = new CredentialsWriter(authority, CredentialsWriter.DEFAULT_VALIDITY);
        CredentialsDirectory monitor = issuer.write(
                new Identity.Service("prod", Identity.Kind.MONITOR, "s1"),
                List.of("127.0.0.1"),
                home.resolve("monitor"));
        CredentialsDirectory alice =
                issuer.write(new Identity.Person("prod", "alice", "viewer", "*"), List.of(), home.resolve("alice"));
        try (StubService service =
                StubService.secure(new LiveCredentials(monitor).context()).returning("/api/v1/clusters", List.of())) {
            assertThat(run(service, Map.of("PGBATON_TOKEN", "secret")).err())
                    .contains("its certificate is not trusted; check that --credentials belongs to this fleet");
            Run result = run(service, Map.of(), "--credentials", alice.path().toString());
            assertThat(result.err()).isEmpty();
            Files.createDirectories(home.resolve(".config/pgbaton"));
            Files.copy(alice.authorities(), home.resolve(".config/pgbaton/fleet.crt"));
            assertThat(run(service, Map.of("PGBATON_TOKEN", "secret")).err()).isEmpty();

            assertThat(service.certificates()).containsExactly("CN=alice", "");
            assertThat(service.authorizationHeaders()).containsExactly("", "Bearer secret");

            authority.revoke(List.of(PemFile.certificate(monitor.certificate()).getSerialNumber()));
            Files.copy(authority.directory().revoked(), home.resolve(".config/pgbaton/revoked.crl"));
            assertThat(run(service, Map.of("PGBATON_TOKEN", "secret")).err()).contains(" is revoked");
            assertThat(service.authorizationHeaders()).hasSize(2);
        }
    }
}

package io.pgbaton.cli.security;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.Readmission;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.CredentialsFetcher;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton security renew`: renews the certificates that are not renewed automatically.
@Command(
        name = "renew",
        description = {
            "Renews certificates that are past two thirds of their lifetime, or whose CA is being replaced. Agents and services renew automatically; use this command for Kafka brokers and users.",
            "On a host without the CA, it requests the renewal from the failover service: run it daily on each broker, with --folder set to the broker's credentials. A user's certificate can be renewed only on the CA host, so that an administrator confirms the user's role."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security renew",
            "  pgbaton security renew --folder /etc/kafka/pgbaton",
            "  pgbaton security renew kafka-1 --now",
            "  pgbaton security renew --readmit 2h"
        })
public final class SecurityRenewCommand implements Verb {

    @Parameters(
            arity = "0..*",
            paramLabel = "PART",
            description = "Subdirectories of the CA directory to renew (default: all)")
    private List<String> names = new ArrayList<>();

    @Option(names = "--now", description = "Renew certificates even if they are not due")
    private boolean now;

    @Option(
            names = "--readmit",
            paramLabel = "LENGTH",
            description =
                    "Allow components to renew expired certificates for this long, such as 30min or 2h. Use it after the fleet was shut down for a long time. Revoke compromised certificates first")
    private @Nullable String readmit;

    @Option(
            names = "--lifetime",
            paramLabel = "LENGTH",
            description =
                    "Limit the lifetime of all future certificates, such as 30d; at least 5min. 365d restores the defaults")
    private @Nullable String lifetime;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        SecurityDirectory fleet = caDirectory.fleet(session);
        List<CredentialsDirectory> components = fleet.components();
        names.stream()
                .filter(name -> components.stream()
                        .noneMatch(component -> component.path().endsWith(name)))
                .findFirst()
                .ifPresent(name -> {
                    throw CommandFailed.badConfig("no credentials named " + name + " in " + fleet.path());
                });
        ChangeReport changes = new ChangeReport(session, options);
        if (lifetime != null) {
            limitLifetime(caDirectory.authority(session).directory(), changes, lifetime);
        }
        if (readmit != null) {
            readmit(session, changes, TimeSpan.parse("--readmit", readmit));
        }
        List<String> users = new ArrayList<>();
        for (CredentialsDirectory component : components) {
            if (names.isEmpty() || names.stream().anyMatch(component.path()::endsWith)) {
                renew(session, fleet, component, changes).ifPresent(users::add);
            }
        }
        if (!users.isEmpty()) {
            changes.finish();
            throw CommandFailed.badConfig("a user's certificate can be renewed only on the CA host: run"
                    + " `pgbaton security issue '" + users.getFirst()
                    + "' --output DIR` there, then copy the directory to this host");
        }
        if (changes.isEmpty() && !options.isJson()) {
            session.result("no certificates are due for renewal");
        }
        return changes.finish();
    }

    private static void limitLifetime(CaDirectory authority, ChangeReport changes, String text) {
        Duration limit = TimeSpan.parse("--lifetime", text);
        if (limit.toMinutes() < 5) {
            throw CommandFailed.badConfig("--lifetime " + text + " leaves no time for a renewal: use at least 5min");
        }
        authority.requireCaHost();
        changes.apply(
                "limit the lifetime of new certificates to " + text,
                () -> authority.lifetime().write(limit.toSeconds()));
    }

    private void readmit(Session session, ChangeReport changes, Duration duration) {
        CertificateAuthority authority = caDirectory.authority(session);
        String description = "allow components to renew expired certificates until "
                + session.screen().times().second(Instant.now().plus(duration));
        changes.apply(description, () -> {
            new Readmission(authority.directory(), authority.clock()).open(duration);
            caDirectory
                    .operator(session)
                    .record(EventKind.ACCESS_GRANTED, ClusterId.FLEET, ": " + description, Map.of("action", "readmit"));
        });
    }

    /// Renews the certificate if it is due. If it belongs to a user and cannot be renewed on this host, returns the
    /// identity to pass to `security issue`.
    private Optional<String> renew(
            Session session, SecurityDirectory fleet, CredentialsDirectory component, ChangeReport changes) {
        X509Certificate certificate = PemFile.certificate(component.certificate());
        Identity identity = Identity.of(certificate)
                .orElseThrow(() -> CommandFailed.badConfig(component.certificate() + " is not a pgbaton certificate"));
        boolean hasCaKey = Files.exists(fleet.authority().key());
        TrustedAuthorities trusted = new TrustedAuthorities(
                PemFile.certificates(hasCaKey ? fleet.authority().certificates() : component.authorities()), List.of());
        if (!now && !RenewalSchedule.isDue(certificate, trusted, Instant.now())) {
            return Optional.empty();
        }
        if (!hasCaKey && identity instanceof Identity.Person person) {
            return Optional.of("person/" + person.name() + "/" + person.role() + "/" + person.clusters());
        }
        changes.apply("renew the certificate of " + identity.uri() + " in " + component.path(), () -> {
            if (hasCaKey) {
                new CredentialsWriter(caDirectory.authority(session), CredentialsWriter.validityOf(identity))
                        .write(identity, CertificateHosts.of(certificate), component.path());
            } else {
                new CredentialsFetcher(new LiveCredentials(component), InstantSource.system())
                        .run(true)
                        .ifPresent(problem -> {
                            throw new CommandFailed(ExitCode.CONNECTION, "renewal failed: " + problem);
                        });
            }
        });
        // The embedded broker loads it automatically.
        if (identity instanceof Identity.Server
                && !component.path().equals(Path.of(CaDirectoryOptions.DEFAULT_DIRECTORY, "kafka"))) {
            changes.addNextStep("Load the new certificate on "
                    + component.path().getFileName() + ": restart the broker, or reload its keystore with"
                    + " kafka-configs.sh (see docs/security/tls.md)");
        }
        return Optional.empty();
    }
}

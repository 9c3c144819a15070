package io.pgbaton.agent.fitness;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ConfigurationFiles;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import io.pgbaton.credentials.LiveCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the resources that run out: disk space and the validity of certificates.
record ResourceChecks(ServerContext server, ServerSettings settings) {

    private static final long LOW_BYTES = 1L << 30;
    private static final long FULL_BYTES = 64L << 20;
    private static final Duration NOTICE_PERIOD = Duration.ofDays(21);
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    List<Defect> ofStorage() throws IOException {
        List<Defect> defects = new ArrayList<>();
        space("state_volume", server.state().path()).ifPresent(defects::add);
        space("data_volume", settings.data())
                .or(() -> space("data_volume", server.directory().wal()))
                .ifPresent(defects::add);
        try (DirectoryStream<Path> links =
                Files.newDirectoryStream(settings.data().resolve("pg_tblspc"), Files::isSymbolicLink)) {
            String prefix = "PG_" + server.directory().version().major() + "_";
            for (Path link : links) {
                Path location = link.resolveSibling(Files.readSymbolicLink(link));
                if (Stream.ofNullable(link.toFile().list())
                        .flatMap(Stream::of)
                        .noneMatch(name -> name.startsWith(prefix) && Files.isWritable(link.resolve(name)))) {
                    defects.add(Defect.of(
                            "tablespace",
                            Impact.CLIENTS,
                            "cannot use the tablespace in " + location,
                            "mount its file system for PostgreSQL's user, or run `pgbaton node reinit`"));
                } else {
                    space("data_volume", location).ifPresent(defects::add);
                }
            }
        }
        return defects;
    }

    private static Optional<Defect> space(String check, Path directory) {
        return space(
                check,
                directory,
                directory.toFile().getUsableSpace(),
                directory.toFile().getTotalSpace());
    }

    static Optional<Defect> space(String check, Path directory, long free, long size) {
        // java.io.File returns 0 for a volume that it cannot read.
        if (size == 0) {
            return Optional.of(FailedCheck.of("disk space", "the size of the volume of " + directory + " is unknown"));
        }
        boolean full = free < Math.min(FULL_BYTES, size / 50);
        return free >= Math.min(LOW_BYTES, size / 10)
                ? Optional.empty()
                : Optional.of(
                        Defect.of(
                                check,
                                full ? Impact.CLIENTS : Impact.WARNING,
                                "has " + (full ? "almost no" : "little") + " disk space left for " + directory,
                                "check whether a replication slot or a failing archive_command retains WAL, and the size of the server log, or enlarge the volume"));
    }

    List<Defect> ofCertificates(Instant now) throws IOException {
        List<Defect> defects = new ArrayList<>();
        server.config()
                .local()
                .credentials()
                .map(LiveCredentials::current)
                .ifPresent(
                        own -> Stream.of(
                                        own.tls().certificate(),
                                        own.records().certificate(),
                                        own.trusted().authorities().getFirst())
                                .forEach(
                                        certificate -> expiry(certificate, now)
                                                .ifPresent(
                                                        when -> defects.add(
                                                                Defect.of(
                                                                        "agent_certificate",
                                                                        Impact.WARNING,
                                                                        "has an agent or CA certificate that " + when,
                                                                        "see the agent's log for the failed renewal, and docs/troubleshooting/expired-certificates.md")))));
        if (settings.next("ssl").equals("on")) {
            for (X509Certificate certificate : serverChain()) {
                expiry(certificate, now)
                        .ifPresent(when -> defects.add(Defect.of(
                                "server_certificate",
                                now.isAfter(certificate.getNotAfter().toInstant()) ? Impact.CLIENTS : Impact.WARNING,
                                "has a certificate in " + settings.next("ssl_cert_file") + " that " + when,
                                "renew it and reload the server")));
            }
        }
        return defects;
    }

    /// The file may also contain the private key, which Java's parser rejects. [StartChecks] reports a file that
    /// PostgreSQL cannot read.
    private List<X509Certificate> serverChain() throws IOException {
        Path file = settings.path("ssl_cert_file");
        String certificates = CERTIFICATE
                .matcher(ConfigurationFiles.text(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(certificates.getBytes(StandardCharsets.US_ASCII)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new IOException("cannot parse " + file + ": " + e.getMessage(), e);
        }
    }

    /// The fleet's CA renews a certificate with a third of its validity left, however short that is.
    private Optional<String> expiry(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        boolean renewed = server.config().local().credentials().stream()
                .flatMap(own -> own.current().trusted().authorities().stream())
                .anyMatch(ca -> ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()));
        boolean overdue = !renewed
                || left.multipliedBy(4)
                                .compareTo(Duration.between(
                                        certificate.getNotBefore().toInstant(), end))
                        < 0;
        return left.isNegative() || (overdue && left.compareTo(NOTICE_PERIOD) < 0)
                ? Optional.of((left.isNegative() ? "expired at " : "expires at ") + end)
                : Optional.empty();
    }
}

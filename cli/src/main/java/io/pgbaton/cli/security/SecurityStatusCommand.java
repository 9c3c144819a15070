package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.JoinTokens;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.authority.rotation.KeyRotation;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton security status`: lists certificates, tokens and key rotations.
@Command(
        name = "status",
        description = {
            "Shows the latest certificate of each identity, unused join tokens, access tokens, and key rotations in progress. Exits with status 25 if a certificate is overdue for renewal."
        },
        footer = {"", "Examples:", "  pgbaton security status", "  pgbaton security status --json"})
public final class SecurityStatusCommand implements Verb {

    /// A component whose certificate expired longer ago than this is assumed to be retired, and does not affect the
    /// exit status. It is still listed, because it can still be revoked.
    private static final Duration EXPIRED_REPORT_PERIOD = Duration.ofDays(30);

    @Option(names = "--json", description = "Print the status as JSON")
    private boolean json;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    enum State {
        GOOD,
        /// In the last ninth of its lifetime, which means that renewal is failing.
        LATE,
        ENDED,
        REVOKED
    }

    record CertificateStatus(String identity, String serial, Instant until, State state) {}

    record OpenJoinToken(ClusterId cluster, NodeId node, Instant until) {}

    /// The result for `--json`. `rotations` maps each key that is being rotated to its progress.
    record SecurityStatus(
            String fleet,
            Instant authorityUntil,
            List<CertificateStatus> certificates,
            List<OpenJoinToken> joinTokens,
            List<TokenIssuer.Holder> tokens,
            Map<String, String> rotations) {}

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        SecurityStatus status = status(session);
        if (json) {
            session.printJson(status);
        } else {
            print(session, status);
        }
        Instant cutoff = Instant.now().minus(EXPIRED_REPORT_PERIOD);
        return status.certificates().stream()
                        .anyMatch(one -> one.state() == State.LATE
                                || (one.state() == State.ENDED && one.until().isAfter(cutoff)))
                ? ExitCode.ISSUES_FOUND
                : ExitCode.SUCCESS;
    }

    private SecurityStatus status(Session session) {
        CertificateAuthority authority = caDirectory.authority(session);
        IssuedCertificates issued = new IssuedCertificates(authority.directory());
        Set<BigInteger> revoked = issued.revoked();
        Instant now = Instant.now();
        return new SecurityStatus(
                authority.fleet(),
                authority.certificate().getNotAfter().toInstant(),
                issued.newest().entrySet().stream()
                        .map(one -> new CertificateStatus(
                                one.getKey(),
                                IssuedCertificates.hex(one.getValue().getSerialNumber()),
                                one.getValue().getNotAfter().toInstant(),
                                state(one.getValue(), revoked, now)))
                        .toList(),
                new JoinTokens(authority.directory(), authority.clock())
                        .open().stream()
                                .map(offer -> new OpenJoinToken(offer.cluster(), offer.node(), offer.until()))
                                .toList(),
                new TokenIssuer(authority).holders(),
                rotations(session));
    }

    private static State state(X509Certificate certificate, Set<BigInteger> revoked, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end);
        if (revoked.contains(certificate.getSerialNumber())) {
            return State.REVOKED;
        }
        if (now.isAfter(end)) {
            return State.ENDED;
        }
        return now.isAfter(end.minus(lifetime.dividedBy(9))) ? State.LATE : State.GOOD;
    }

    private Map<String, String> rotations(Session session) {
        Map<String, KeyRotation> all = KeyRotation.all(caDirectory.fleet(session), InstantSource.system());
        Map<String, String> inProgress = new TreeMap<>();
        all.forEach((key, rotation) -> rotation.progress().ifPresent(progress -> inProgress.put(key, progress)));
        return inProgress;
    }

    private void print(Session session, SecurityStatus status) {
        var out = session.screen().out();
        var times = session.screen().times();
        Table table = new Table("Identity", "Expires", "State", "Serial");
        for (CertificateStatus one : status.certificates()) {
            table.row(
                    one.state() == State.GOOD ? Color.NONE : Color.WARNING,
                    List.of(
                            one.identity(),
                            times.second(one.until()),
                            one.state().name().toLowerCase(Locale.ROOT),
                            one.serial()));
        }
        table.print(out, session.screen().terminal());
        out.println();
        status.joinTokens()
                .forEach(open -> out.println("unused join token: node " + open.node() + " of " + open.cluster()
                        + ", expires " + times.second(open.until())));
        status.tokens()
                .forEach(holder -> out.println("access token " + holder.serial() + ": " + holder.person() + ", "
                        + holder.role() + " of " + holder.clusters() + ", expires " + times.second(holder.until())));
        status.rotations().forEach((key, progress) -> out.println("rotation in progress (" + key + "): " + progress));
    }
}

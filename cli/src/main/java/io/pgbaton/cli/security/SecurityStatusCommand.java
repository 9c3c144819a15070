package io.pgbaton.cli.security;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.authority.join.JoinTokens;
import io.pgbaton.authority.rotation.AuthorityRotation;
import io.pgbaton.authority.rotation.DecisionRotation;
import io.pgbaton.authority.rotation.HeartbeatRotation;
import io.pgbaton.authority.rotation.KeyRotation;
import io.pgbaton.authority.rotation.TokenRotation;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Colour;
import io.pgbaton.cli.output.JsonText;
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
    private static final Duration MISSED = Duration.ofDays(30);

    private final Session session;

    @Option(names = "--json", description = "Print the status as JSON")
    private boolean json;

    @Mixin
    private FleetOptions files = new FleetOptions();

    enum State {
        GOOD,
        /// In the last ninth of its lifetime, which means that renewal is failing.
        LATE,
        ENDED,
        REVOKED
    }

    record Issued(String identity, String serial, Instant until, State state) {}

    record OpenJoin(ClusterId cluster, NodeId node, Instant until) {}

    /// The result for `--json`. `rotations` maps each key that is being rotated to its progress.
    record Standing(
            String fleet,
            Instant authorityUntil,
            List<Issued> certificates,
            List<OpenJoin> joinTokens,
            List<TokenIssuer.Holder> tokens,
            Map<String, String> rotations) {}

    public SecurityStatusCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> endings() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        Standing standing = standing();
        if (json) {
            session.screen().out().println(JsonText.of(standing));
        } else {
            print(standing);
        }
        Instant missed = Instant.now().minus(MISSED);
        return standing.certificates().stream()
                        .anyMatch(one -> one.state() == State.LATE
                                || (one.state() == State.ENDED && one.until().isAfter(missed)))
                ? ExitCode.ISSUES_FOUND
                : ExitCode.SUCCESS;
    }

    private Standing standing() {
        Authority authority = files.authority(session);
        IssuedCertificates issued = new IssuedCertificates(authority.folder());
        Set<BigInteger> revoked = issued.revoked();
        Instant now = Instant.now();
        return new Standing(
                authority.fleet(),
                authority.certificate().getNotAfter().toInstant(),
                issued.newest().entrySet().stream()
                        .map(one -> new Issued(
                                one.getKey(),
                                IssuedCertificates.hex(one.getValue().getSerialNumber()),
                                one.getValue().getNotAfter().toInstant(),
                                state(one.getValue(), revoked, now)))
                        .toList(),
                new JoinTokens(authority.folder(), authority.clock())
                        .open().stream()
                                .map(offer -> new OpenJoin(offer.cluster(), offer.node(), offer.until()))
                                .toList(),
                new TokenIssuer(authority).holders(),
                rotations());
    }

    private static State state(X509Certificate certificate, Set<BigInteger> revoked, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
        if (revoked.contains(certificate.getSerialNumber())) {
            return State.REVOKED;
        }
        if (now.isAfter(end)) {
            return State.ENDED;
        }
        return now.isAfter(end.minus(life.dividedBy(9))) ? State.LATE : State.GOOD;
    }

    private Map<String, String> rotations() {
        SecurityFolder fleet = files.fleet(session);
        InstantSource clock = InstantSource.system();
        Map<String, KeyRotation> all = Map.of(
                "authority", new AuthorityRotation(fleet, clock),
                "decisions", new DecisionRotation(fleet, clock),
                "heartbeats", new HeartbeatRotation(fleet, clock),
                "tokens", new TokenRotation(fleet, clock));
        Map<String, String> underWay = new TreeMap<>();
        all.forEach((key, rotation) -> rotation.underWay().ifPresent(stands -> underWay.put(key, stands)));
        return underWay;
    }

    private void print(Standing standing) {
        var out = session.screen().out();
        var times = session.screen().times();
        Table table = new Table("Identity", "Expires", "State", "Serial");
        for (Issued one : standing.certificates()) {
            table.row(
                    one.state() == State.GOOD ? Colour.NONE : Colour.WARNING,
                    List.of(
                            one.identity(),
                            times.second(one.until()),
                            one.state().name().toLowerCase(Locale.ROOT),
                            one.serial()));
        }
        table.print(out, session.screen().terminal());
        out.println();
        standing.joinTokens()
                .forEach(open -> out.println("unused join token: node " + open.node() + " of " + open.cluster()
                        + ", expires " + times.second(open.until())));
        standing.tokens()
                .forEach(holder -> out.println("access token " + holder.serial() + ": " + holder.person() + ", "
                        + holder.role() + " of " + holder.clusters() + ", expires " + times.second(holder.until())));
        standing.rotations().forEach((key, stands) -> out.println("rotation in progress (" + key + "): " + stands));
    }
}

package io.pgbaton.cli.security;

import io.pgbaton.authority.SharedJoinTokens;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.renewal.JoinToken;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton token join`: creates a token for `pgbaton join`.
@Command(
        name = "join",
        description = {
            "Prints a token for `pgbaton join`. Run it as root on the control host.",
            "With --cluster, hosts can join only that cluster. Without it, they can create clusters and join the clusters that this token created. A host that joins a cluster gets a copy of its data."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton token join --cluster orders --nodes 1",
            "  pgbaton token join --hosts '10.0.3.*' --nodes 30 --for 1d"
        })
public final class TokenJoinCommand implements Verb {

    @Option(names = "--nodes", paramLabel = "N", description = "Number of hosts that can join (default: 10)")
    private int nodes = 10;

    @Option(
            names = "--hosts",
            paramLabel = "PATTERN",
            split = ",",
            description = "Hosts that can join; * matches any text (default: any that no other component uses)")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--for", paramLabel = "LENGTH", description = "Lifetime of the token (default: 2h)")
    private String lifetime = "2h";

    @Option(names = "--revoke-all", description = "Withdraw all such tokens instead of creating one")
    private boolean revokeAll;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Override
    public ExitCode call(Session session) {
        SharedJoinTokens tokens =
                new SharedJoinTokens(caDirectory.fleet(session).authority(), InstantSource.system());

        if (revokeAll) {
            String done = "withdrew " + tokens.withdrawAll() + " join tokens";
            caDirectory.operator(session).record(EventKind.CREDENTIALS_REVOKED, ClusterId.FLEET, " " + done, Map.of());
            session.result("done: " + done);
            return ExitCode.SUCCESS;
        }
        Instant until = Instant.now().plus(TimeSpan.parse("--for", lifetime));
        JoinToken token = tokens.create(new SharedJoinTokens.Limits(
                session.namedCluster().orElse(null), NumberRange.within("--nodes", nodes, 1, 100_000), hosts, until));
        caDirectory
                .operator(session)
                .record(
                        EventKind.ACCESS_GRANTED,
                        session.namedCluster().orElse(ClusterId.FLEET),
                        " created a join token for " + nodes + " nodes, valid until " + until,
                        Map.of("action", "join"));
        session.print(token.encoded());
        session.progress("The token is valid for " + nodes + " nodes until "
                + session.screen().times().second(until) + ".");
        return ExitCode.SUCCESS;
    }
}

package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.conf.Units;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.policy.PolicySetting;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster connect-info`: prints what clients need to find the primary.
@Command(
        name = "connect-info",
        description = {
            "Prints the libpq and JDBC connection strings of a cluster, an HAProxy configuration and Consul service definitions. They stay valid after a failover. Print them again after you add or remove a node, or change the lease."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster connect-info orders",
            "  pgbaton cluster connect-info orders --format libpq --database shop",
            "  pgbaton cluster connect-info orders --format haproxy"
        })
public final class ClusterConnectInfoCommand implements Verb {

    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(3);

    private enum Format {
        LIBPQ,
        JDBC,
        HAPROXY,
        CONSUL
    }

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(names = "--format", paramLabel = "FORMAT", description = "Print only libpq, jdbc, haproxy or consul")
    private @Nullable Format format;

    @Option(
            names = "--database",
            paramLabel = "NAME",
            description = "Database in the connection strings (default: postgres)")
    private String database = "postgres";

    @Option(
            names = "--listen-port",
            paramLabel = "PORT",
            description = "HAProxy's port for the primary; the next port serves the standbys (default: 5000)")
    private int listenPort = 5000;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "Path of the fleet's CA certificates on HAProxy's host (default: /etc/haproxy/fleet.crt)")
    private String caFile = "/etc/haproxy/fleet.crt";

    @Option(names = "--json", description = "Print all formats as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        int port = NumberRange.within("--listen-port", listenPort, 1, 65_534);
        if (!caFile.matches("[\\w./+-]+")) {
            throw CommandFailed.badConfig("--ca-file must be a path of letters, digits, _, ., /, + and -");
        }
        if (json && format != null) {
            throw CommandFailed.badConfig("--json and --format cannot be used together");
        }
        ClusterView view = session.failover().view(cluster.required(session));
        ConnectInfo info = ConnectInfo.of(view, lease(session, view), database, port, caFile);
        if (json) {
            session.printJson(info);
        } else if (format != null) {
            session.print(text(info, format));
        } else {
            for (Format each : Format.values()) {
                session.print("# " + each.name().toLowerCase(Locale.ROOT) + "\n" + text(info, each) + "\n");
            }
        }
        return ExitCode.SUCCESS;
    }

    /// The service lists no policy for a cluster without a primary.
    private static Duration lease(Session session, ClusterView view) {
        return session.failover().policies(new FleetSelector(view.cluster().name(), Map.of(), null)).stream()
                .flatMap(policy -> policy.settings().stream())
                .filter(setting -> setting.name().equals(PolicySetting.LEASE.word()))
                .flatMap(setting -> Optional.ofNullable(setting.value()).flatMap(Units::duration).stream())
                .findFirst()
                .orElse(DEFAULT_LEASE);
    }

    private static String text(ConnectInfo info, Format format) {
        return switch (format) {
            case LIBPQ -> info.libpq();
            case JDBC -> info.jdbc();
            case HAPROXY -> String.join("\n", info.haproxy());
            case CONSUL -> JsonText.of(info.consul());
        };
    }
}

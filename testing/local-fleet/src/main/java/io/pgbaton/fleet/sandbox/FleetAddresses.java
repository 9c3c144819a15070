package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Prints the addresses of a fleet's components.
public final class FleetAddresses {

    private FleetAddresses() {}

    public static void print(Fleet fleet, ConsoleOutput console) {
        FleetPlan plan = fleet.plan();
        console.title("Addresses");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("web UI", webUiUrl(fleet)));
        rows.add(List.of("REST", ServiceKind.MONITOR.url(plan) + "/api/v1/clusters"));
        rows.add(List.of("requests", ServiceKind.FAILOVER.url(plan) + "/api/v1/clusters/CLUSTER/requests"));
        rows.add(List.of("deliveries", ServiceKind.NOTIFIER.url(plan) + "/api/v1/deliveries"));
        rows.add(List.of("Kafka", plan.bootstrapServers()));
        rows.add(List.of("history", plan.history().conninfo(Secrets.SUPERUSER, "pgbaton")));
        rows.add(List.of("mail sink", "smtp://127.0.0.1:" + plan.smtpPort()));
        rows.add(List.of("webhook sink", "http://127.0.0.1:" + plan.webhookPort() + "/"));
        for (NodePlan node : plan.nodes()) {
            rows.add(List.of(
                    node.label(), node.conninfo(Secrets.SUPERUSER, "postgres") + "   agent " + plan.agentUrl(node)));
        }
        console.table(rows);
        console.title("Try");
        Path bin = fleet.folder().cli().getParent();
        console.println("  export PGPASSFILE=" + fleet.folder().passfile()
                + (plan.secured()
                        ? " PGSSLMODE=verify-full PGSSLROOTCERT="
                                + fleet.folder().caCertificate()
                        : ""));
        console.println("  export PATH=" + bin + ":$PATH      # pgbaton cluster show orders");
        if (plan.secured()) {
            console.println(
                    "  pgbaton token link             # a new web UI login link (single use, valid for 10 minutes)");
        }
        console.println(
                "  ./sandbox kill " + plan.nodes().getFirst().label() + "    ./sandbox status    ./sandbox demo");
    }

    /// Returns the URL of the web UI. In a secured fleet, it has a single-use login code in the fragment, which
    /// browsers do not send to servers.
    private static String webUiUrl(Fleet fleet) {
        String webUiUrl = ServiceKind.MONITOR.url(fleet.plan()) + "/";
        return fleet.plan().secured() ? webUiUrl + "login#code=" + new MonitorApi(fleet.login()).loginCode() : webUiUrl;
    }
}

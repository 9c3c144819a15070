package io.pgbaton.cli;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.pgbaton.cli.session.ProcessEnvironment;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;

/// Runs common commands over TLS against recorded responses, so that `pgbaton-aot` caches the classes that they
/// load. Usage: `CliTraining RESPONSES CREDENTIALS`.
public final class CliTraining {

    private CliTraining() {}

    public static void main(String[] arguments) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(new LiveCredentials(new CredentialsDirectory(Path.of(arguments[1]))).context()));
        server.createContext("/", SimpleFileServer.createFileHandler(Path.of(arguments[0])));
        server.start();
        try {
            String url = "https://127.0.0.1:" + server.getAddress().getPort();
            Main cli = new Main(new ProcessEnvironment(
                    Map.of(
                            "PGBATON_MONITOR_URL",
                            url,
                            "PGBATON_FAILOVER_URL",
                            url + "/failover",
                            "PGBATON_CREDENTIALS",
                            arguments[1]),
                    Path.of(""),
                    Main.standardScreen()));
            cli.run("cluster", "show", "training");
            cli.run("service", "status", "training");
        } finally {
            server.stop(0);
        }
    }
}

package io.pgbaton.notifier.httpclient;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

final class RunningProxy implements AutoCloseable {

    private final int port = FreePort.next();
    private final Path log;
    private final Process process;

    RunningProxy(Path directory) throws IOException {
        log = directory.resolve("tinyproxy.log");
        Path settings = Files.writeString(
                directory.resolve("tinyproxy.conf"),
                "Listen 127.0.0.1\nPort " + port + "\nBasicAuth egress proxy-password\n");
        process = new ProcessBuilder("tinyproxy", "-d", "-c", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofSeconds(30)).until(() -> ReadinessProbe.isListening(port));
    }

    String url() {
        return "http://egress:proxy-password@127.0.0.1:" + port;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

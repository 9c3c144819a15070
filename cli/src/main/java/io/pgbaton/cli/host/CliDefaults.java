package io.pgbaton.cli.host;

import io.pgbaton.credentials.ControlHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The default environment variables of the CLI on a host that `init` or `join` has set up.
public final class CliDefaults {

    public static final Path FILE = HostFiles.ETC.resolve("cli.env");
    public static final String CREDENTIALS = "PGBATON_CREDENTIALS";

    private CliDefaults() {}

    /// The host's credentials apply only to a user who can read them and has none in the home directory.
    public static Map<String, String> apply(Path file, Map<String, String> environment) {
        if (!Files.isReadable(file)) {
            return environment;
        }
        Map<String, String> all = new HashMap<>(HostFiles.readProperties(file));
        Optional.ofNullable(all.get(CREDENTIALS))
                .flatMap(directory -> ControlHosts.in(Path.of(directory)).readIfValid())
                .ifPresent(hosts -> all.putAll(hosts.addedTo(all)));
        if (!Files.isReadable(Path.of(all.getOrDefault(CREDENTIALS, ""), "fleet.crt"))
                || Files.exists(Path.of(environment.getOrDefault("HOME", "/"), ".config/pgbaton/fleet.crt"))) {
            all.remove(CREDENTIALS);
        }
        all.putAll(environment);
        return all;
    }

    public static void write(Map<String, String> urls, Path credentials) {
        HostFiles.write(FILE, HostFiles.properties(urls) + CREDENTIALS + "=" + credentials + "\n", "root:", "644");
    }
}

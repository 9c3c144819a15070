package io.pgbaton.cli.control;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps the services' configuration equal on all control hosts. An edit on any host is published as a new revision
/// in the CA directory, which the failover services replicate.
record SharedSettings(ControlSettings settings) {

    private static final String SUBSCRIPTIONS = "subscriptions.yaml";
    private static final Path PUBLISHED = ControlSettings.SECURITY.authority().sharedSettings();

    /// The revision that each file was last equal to.
    private static final Path APPLIED = SetupPlan.DIRECTORY.resolve("shared");

    /// The files of other programs are excluded, because root writes what a failover service supplies.
    private static final Pattern SECRET =
            Pattern.compile("\\$\\{file:(?:/etc/pgbaton/)?(\\w[\\w.-]*)(?<!\\.env|\\.conf|\\.properties|pgpass)}");

    private record Revision(long number, String text) {
        static Optional<Revision> read(Path file) {
            return Optional.of(file)
                    .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .map(path -> HostFiles.read(path).split("\n", 2))
                    .filter(parts -> parts.length == 2 && parts[0].matches("\\d{15}"))
                    .map(parts -> new Revision(Long.parseLong(parts[0]), parts[1]));
        }

        void write(Path directory, String name) {
            try {
                PrivateFile.createDirectory(directory);
                PrivateFile.write(directory.resolve(name), String.format(Locale.ROOT, "%015d", number) + "\n" + text);
            } catch (IOException e) {
                throw CommandFailed.badConfig("cannot write to " + directory + ": " + e);
            }
        }
    }

    void exchange() {
        for (Identity.Kind service : Identity.Kind.values()) {
            exchange(service.word() + ".properties", "pgbaton-" + service.word(), settings.ofThisHost(service));
            exchange(service.word() + ".env", "root", Map.of());
        }
        // Secrets come first, because the notifier reloads the subscriptions as soon as they change.
        Stream.of(HostFiles.ETC, PUBLISHED)
                .map(directory -> directory.resolve(SUBSCRIPTIONS))
                .filter(Files::exists)
                .flatMap(file -> SECRET.matcher(HostFiles.read(file)).results())
                .map(found -> found.group(1))
                .distinct()
                .filter(name ->
                        !Files.exists(HostFiles.ETC.resolve(name)) || isReadableByNotifier(HostFiles.ETC.resolve(name)))
                .forEach(name -> exchange(name, "pgbaton-notifier", Map.of()));
        exchange(SUBSCRIPTIONS, "pgbaton-notifier", Map.of());
    }

    private static boolean isReadableByNotifier(Path file) {
        return HostCommand.of(
                        "setpriv",
                        "--reuid=pgbaton-notifier",
                        "--regid=pgbaton-notifier",
                        "--init-groups",
                        "test",
                        "-f",
                        file,
                        "-a",
                        "-r",
                        file)
                .attempt()
                .succeeded();
    }

    /// `hostDefaults` names the properties that are not shared.
    private static void exchange(String name, String group, Map<String, String> hostDefaults) {
        Path file = HostFiles.ETC.resolve(name);
        Optional<String> local = Optional.of(file)
                .filter(Files::exists)
                .map(HostFiles::read)
                .map(text -> hostDefaults.isEmpty() ? text : HostFiles.without(text, hostDefaults.keySet()));
        Optional<Revision> applied = Revision.read(APPLIED.resolve(name));
        Optional<Revision> current = Revision.read(PUBLISHED.resolve(name));
        if (!local.equals(current.map(Revision::text))) {
            if (local.isPresent() && (current.isEmpty() || !local.equals(applied.map(Revision::text)))) {
                current = Optional.of(new Revision(
                        Math.max(
                                System.currentTimeMillis(),
                                current.map(Revision::number).orElse(0L) + 1),
                        local.get()));
                current.get().write(PUBLISHED, name);
            } else {
                replace(file, current.orElseThrow().text(), group, hostDefaults);
            }
        }
        if (!current.equals(applied)) {
            current.ifPresent(revision -> revision.write(APPLIED, name));
        }
    }

    private static void replace(Path file, String text, String group, Map<String, String> hostDefaults) {
        Map<String, String> own = new HashMap<>(hostDefaults);
        if (Files.exists(file)) {
            HostCommand.of("cp", "-p", file, APPLIED.resolve(file.getFileName() + ".previous"))
                    .run();
            own.replaceAll((name, value) -> HostFiles.readProperties(file).getOrDefault(name, value));
        }
        HostFiles.write(file, text + HostFiles.properties(own), "root:" + group, "640");
    }
}

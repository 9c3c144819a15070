package io.pgbaton.cli.security;

import io.pgbaton.authority.kafka.KafkaAcl;
import io.pgbaton.authority.kafka.KafkaAcls;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton security kafka`: prints or applies the Kafka ACLs and broker settings.
@Command(
        name = "kafka",
        description = {
            "Prints the Kafka configuration that pgbaton needs: the broker settings, and the commands that create the ACLs and quotas.",
            "With --apply, it creates the ACLs and quotas directly, using the administrator's certificate. It is safe to run again."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security kafka",
            "  pgbaton security kafka --notifier-topic alerts",
            "  pgbaton security kafka --apply --bus kafka-1:9093,kafka-2:9093"
        })
public final class SecurityKafkaCommand implements Verb {

    private static final String ANY_BROKER = "BROKER:9093";

    @Option(names = "--bus", paramLabel = "HOST:PORT[,...]", description = "Kafka bootstrap servers")
    private @Nullable String bus;

    @Option(
            names = "--apply",
            description = "Create the ACLs and quotas, and list the settings that must be changed on the brokers")
    private boolean apply;

    @Option(
            names = "--notifier-topic",
            paramLabel = "NAME",
            split = ",",
            description = "Additional topics that the notifier may write to, for subscriptions with a Kafka receiver")
    private List<String> notifierTopics = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    @Mixin
    private CaDirectoryOptions files = new CaDirectoryOptions();

    /// The result for `--json`. `brokerSettings` belong in each broker's `server.properties`. If `applied` is true,
    /// it lists only the settings that differ on a broker.
    record KafkaSetup(List<String> brokerSettings, List<String> commands, boolean applied) {}

    /// Returns the client properties that let Kafka's command-line tools use the credentials in `directory`.
    public static String clientSettings(Path directory) {
        return "security.protocol=SSL\n" + files(new CredentialsDirectory(directory.toAbsolutePath()));
    }

    private static String files(CredentialsDirectory directory) {
        return "ssl.keystore.type=PEM\nssl.keystore.location=" + directory.keyStore()
                + "\nssl.truststore.type=PEM\nssl.truststore.location=" + directory.authorities() + "\n";
    }

    /// Returns the ACLs. Topic names must be valid in Kafka, and the notifier must not write to pgbaton's internal
    /// topics.
    private List<KafkaAcl> acls() {
        for (String name : notifierTopics) {
            if (!name.matches("[A-Za-z0-9._-]{1,249}") || name.startsWith("pgbaton.")) {
                throw CommandFailed.badConfig(
                        "--notifier-topic \"" + name
                                + "\" is invalid: use only A-Z, a-z, 0-9, ., _ and -, and do not use the reserved prefix \"pgbaton.\"");
            }
        }
        return KafkaAcls.all(notifierTopics);
    }

    @Override
    public ExitCode call(Session session) {
        CredentialsDirectory admin =
                files.fleet(session).component(new Identity.Person("any", "admin", AccessRole.ADMIN.word(), "*"));
        KafkaSetup setup = apply ? applied(admin) : describe(admin);
        if (json) {
            session.printJson(setup);
        } else {
            print(session, setup);
        }
        return ExitCode.SUCCESS;
    }

    private KafkaSetup describe(CredentialsDirectory admin) {
        List<String> settings = new ArrayList<>();
        KafkaAcls.brokerSettings().forEach((name, value) -> settings.add(name + "=" + value));
        settings.addAll(files(new CredentialsDirectory(Path.of("/etc/kafka/pgbaton")))
                .lines()
                .toList());
        String client = admin.path().resolve("kafka.properties").toString();
        return new KafkaSetup(settings, KafkaAcls.commands(acls(), bus == null ? ANY_BROKER : bus, client), false);
    }

    private KafkaSetup applied(CredentialsDirectory admin) {
        if (bus == null) {
            throw CommandFailed.badConfig("--apply requires --bus with the Kafka bootstrap servers");
        }
        List<KafkaAcl> acls = acls();
        KafkaEndpoint address = new KafkaEndpoint(bus, KafkaSecurity.of(new LiveCredentials(admin)), Optional.empty());
        try (Admin client = Admin.create(ClientSettings.admin(address, "pgbaton-security"))) {
            return new KafkaSetup(KafkaAcls.apply(acls, client), List.of(), true);
        } catch (ExecutionException | TimeoutException | KafkaException e) {
            throw new CommandFailed(
                    ExitCode.CONNECTION, "failed to configure Kafka at " + bus + ": " + KafkaErrors.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted");
        }
    }

    private void print(Session session, KafkaSetup setup) {
        var out = session.screen().out();
        if (setup.applied()) {
            out.println("done: ACLs and quotas are applied");
            setup.brokerSettings()
                    .forEach(line -> out.println("set in server.properties and restart the broker: " + line));
            return;
        }
        out.println("# Add to each broker's server.properties, after copying its credentials to /etc/kafka/pgbaton");
        setup.brokerSettings().forEach(out::println);
        out.println();
        out.println("# Run once, or use `pgbaton security kafka --apply`");
        setup.commands().forEach(out::println);
    }
}

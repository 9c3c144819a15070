package io.pgbaton.notifier.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.LegacyYaml;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.YamlText;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpUrls;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SmtpConfig;
import io.pgbaton.notifier.receiver.email.EmailReceiver;
import io.pgbaton.notifier.receiver.email.SmtpReader;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Loads and validates the subscriptions file. Any error rejects the whole file, so that a typo is reported
/// immediately and not discovered after a missed failover notification.
public final class SubscriptionsFile {

    private static final String ACKNOWLEDGE = "acknowledge-failovers";
    private static final String SHARED_SECRETS = "shared-secrets";

    static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.text("page", "base URL of the web UI, used for links in messages"),
            new KeyDefinition("clusters", KeyDefinition.ValueType.TREE, "cluster labels, by cluster name pattern"),
            new KeyDefinition("smtp", KeyDefinition.ValueType.TREE, "SMTP server settings"),
            new KeyDefinition(
                    "heartbeat",
                    KeyDefinition.ValueType.TREE,
                    "dead man's switch: a service that alerts if the notifier stops calling it"),
            KeyDefinition.texts(
                    ACKNOWLEDGE,
                    "clusters in which acknowledging a lost-primary incident also acknowledges the failover, so that the"
                            + " next failover does not wait for minimum-failover-interval (default: none)"),
            KeyDefinition.texts(
                    SHARED_SECRETS,
                    "environment variables, and files in this directory, that API-managed subscriptions may reference;"
                            + " supports * and ? (default: none)"),
            new KeyDefinition("subscriptions", KeyDefinition.ValueType.TREE, "routes from events to receivers"));

    private final Path file;
    private final SecretReader secrets;
    private final SmtpReader smtp;
    private final ReceiverListReader targets;

    public SubscriptionsFile(Path file, UnaryOperator<@Nullable String> environment) {
        this(file, new SecretReader(environment));
    }

    private SubscriptionsFile(Path file, SecretReader secrets) {
        this.file = file;
        this.secrets = secrets;
        this.smtp = new SmtpReader(secrets);
        this.targets = new ReceiverListReader(ReceiverTypes.readers(secrets));
    }

    public Path file() {
        return file;
    }

    public Subscriptions read() throws InvalidSubscriptionsException {
        return read(ManagedSubscriptions.NONE);
    }

    /// Loads the file and combines it with the API-managed subscriptions.
    public Subscriptions read(ManagedSubscriptions shared) throws InvalidSubscriptionsException {
        return read(text(), shared);
    }

    /// Loads the file as [LegacyYaml].
    Subscriptions readLegacy(ManagedSubscriptions shared) throws InvalidSubscriptionsException {
        return read(LegacyYaml.rewrite(text()), shared);
    }

    private String text() throws InvalidSubscriptionsException {
        try {
            return Files.readString(file);
        } catch (CharacterCodingException e) {
            throw new InvalidSubscriptionsException(
                    file.toString(), 0, "", "the file is not valid UTF-8; save it in that encoding");
        } catch (IOException e) {
            throw new InvalidSubscriptionsException(
                    file.toString(), 0, "", "cannot read the file; check pgbaton.notifier.subscriptions");
        }
    }

    /// Validates `yaml` as if it were the file, without exposing this host's secrets. The result cannot be used for
    /// delivery.
    public Subscriptions check(String yaml) throws InvalidSubscriptionsException {
        return new SubscriptionsFile(file, secrets.forValidation()).read(yaml, ManagedSubscriptions.NONE);
    }

    private Subscriptions read(String yaml, ManagedSubscriptions shared) throws InvalidSubscriptionsException {
        ConfigNode root = new ConfigNode(file, "", YamlText.tree(file.toString(), yaml));
        try {
            return read(root, shared);
        } catch (InvalidSubscriptionsException e) {
            int line = shared.nameIn(e.field()).isPresent() ? 0 : YamlText.lineOf(yaml, e.field());
            throw new InvalidSubscriptionsException(file.toString(), line, e.field(), e.problem());
        }
    }

    private Subscriptions read(ConfigNode root, ManagedSubscriptions shared) throws InvalidSubscriptionsException {
        root.allowOnly(KEYS);
        SubscriptionReader reader = new SubscriptionReader(targets, MatchReader.labels(root.at("clusters")));
        Optional<SmtpConfig> server = smtp.read(root.at("smtp"));
        Map<ReceiverId, NotificationReceiver> endpoints = new HashMap<>();
        Map<String, Subscription> subscriptions = new LinkedHashMap<>();
        for (ConfigNode section : root.at("subscriptions").elements()) {
            add(reader.read(section, endpoints), section, subscriptions);
        }
        SubscriptionReader managedReader =
                new SubscriptionReader(new ReceiverListReader(managedReceiverReaders(root)), reader.labels());
        for (ObjectNode each : shared.subscriptions()) {
            ConfigNode section =
                    new ConfigNode(file, ManagedSubscriptions.pathOf(ManagedSubscriptions.nameOf(each)), each);
            add(managedReader.read(section, endpoints), section, subscriptions);
        }
        if (server.isEmpty() && endpoints.values().stream().anyMatch(EmailReceiver.class::isInstance)) {
            throw root.at("smtp").invalid("email receivers require an SMTP server; set host and from");
        }
        return new Subscriptions(
                new Routing(List.copyOf(subscriptions.values()), reader.labels()),
                new ReceiverRegistry(endpoints, server, page(root.at("page"))),
                root.at(ACKNOWLEDGE).isPresent() ? MatchReader.globs(root.at(ACKNOWLEDGE)) : List.of(),
                secrets.known(),
                shared,
                HeartbeatConfig.read(root.at("heartbeat"), secrets));
    }

    private static void add(Subscription subscription, ConfigNode section, Map<String, Subscription> all)
            throws InvalidSubscriptionsException {
        if (all.putIfAbsent(subscription.name(), subscription) != null) {
            throw section.at(ManagedSubscriptions.NAME)
                    .invalid("\"" + subscription.name() + "\" is already the name of another subscription");
        }
    }

    private List<ReceiverReader> managedReceiverReaders(ConfigNode root) throws InvalidSubscriptionsException {
        List<Glob> names = new ArrayList<>();
        for (ConfigNode name : root.at(SHARED_SECRETS).elements()) {
            names.add(new Glob(name.text()));
        }
        return ReceiverTypes.allowedViaApi(secrets.restrictedTo(names));
    }

    private static Optional<URI> page(ConfigNode page) throws InvalidSubscriptionsException {
        Optional<URI> url = page.optionalText()
                .flatMap(HttpUrls::parse)
                .filter(each -> HttpUrls.isHttp(each) && each.getRawQuery() == null && each.getRawFragment() == null);
        if (page.isPresent() && url.isEmpty()) {
            throw page.invalid(
                    "\"" + page.text() + "\" is not a valid web UI URL, such as https://pgbaton.example.com");
        }
        return url;
    }
}

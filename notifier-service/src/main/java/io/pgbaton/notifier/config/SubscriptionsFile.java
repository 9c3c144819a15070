package io.pgbaton.notifier.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.config.section.YamlText;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.email.Mailbox;
import io.pgbaton.notifier.email.SmtpReader;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.Smtp;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.io.IOException;
import java.net.URI;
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
    private static final String LENT = "shared-secrets";

    static final List<KnownKey> KEYS = List.of(
            KnownKey.text("page", "base URL of the web UI, used for links in messages"),
            new KnownKey("clusters", KnownKey.Form.TREE, "cluster labels, by cluster name pattern"),
            new KnownKey("smtp", KnownKey.Form.TREE, "SMTP server settings"),
            KnownKey.texts(
                    ACKNOWLEDGE,
                    "clusters in which acknowledging a lost-primary incident also acknowledges the failover, so that the"
                            + " next failover does not wait for minimum-failover-interval (default: none)"),
            KnownKey.texts(
                    LENT,
                    "environment variables, and files in this directory, that API-managed subscriptions may reference;"
                            + " supports * and ? (default: none)"),
            new KnownKey("subscriptions", KnownKey.Form.TREE, "routes from events to receivers"));

    private final Path file;
    private final SecretReader secrets;
    private final SmtpReader smtp;
    private final TargetsReader targets;

    public SubscriptionsFile(Path file, UnaryOperator<@Nullable String> environment) {
        this(file, new SecretReader(environment));
    }

    private SubscriptionsFile(Path file, SecretReader secrets) {
        this.file = file;
        this.secrets = secrets;
        this.smtp = new SmtpReader(secrets);
        this.targets = new TargetsReader(Channels.readers(secrets));
    }

    public Path file() {
        return file;
    }

    public Subscriptions read() throws InvalidSubscriptions {
        return read(SharedSubscriptions.NONE);
    }

    /// Loads the file and combines it with the API-managed subscriptions.
    public Subscriptions read(SharedSubscriptions shared) throws InvalidSubscriptions {
        try {
            return read(Files.readString(file), shared);
        } catch (IOException e) {
            throw new InvalidSubscriptions(
                    file.toString(), 0, "", "cannot read the file; check pgbaton.notifier.subscriptions");
        }
    }

    /// Validates `yaml` as if it were the file, without exposing this host's secrets. The result cannot be used for
    /// delivery.
    public Subscriptions check(String yaml) throws InvalidSubscriptions {
        return new SubscriptionsFile(file, secrets.checking()).read(yaml, SharedSubscriptions.NONE);
    }

    private Subscriptions read(String yaml, SharedSubscriptions shared) throws InvalidSubscriptions {
        Section root = new Section(file, "", YamlText.tree(file.toString(), yaml));
        try {
            return read(root, shared);
        } catch (InvalidSubscriptions e) {
            int line = shared.nameIn(e.field()).isPresent() ? 0 : YamlText.lineOf(yaml, e.field());
            throw new InvalidSubscriptions(file.toString(), line, e.field(), e.what());
        }
    }

    private Subscriptions read(Section root, SharedSubscriptions shared) throws InvalidSubscriptions {
        root.allowOnly(KEYS);
        SubscriptionReader reader = new SubscriptionReader(targets, MatchReader.labels(root.at("clusters")));
        Optional<Smtp> server = smtp.read(root.at("smtp"));
        Map<Target, Endpoint> endpoints = new HashMap<>();
        Map<String, Subscription> subscriptions = new LinkedHashMap<>();
        for (Section section : root.at("subscriptions").each()) {
            add(reader.read(section, endpoints), section, subscriptions);
        }
        SubscriptionReader lent = new SubscriptionReader(new TargetsReader(lentTo(root)), reader.labels());
        for (ObjectNode each : shared.subscriptions()) {
            Section section = new Section(file, SharedSubscriptions.placeOf(SharedSubscriptions.nameOf(each)), each);
            add(lent.read(section, endpoints), section, subscriptions);
        }
        if (server.isEmpty() && endpoints.values().stream().anyMatch(Mailbox.class::isInstance)) {
            throw root.at("smtp").wrong("email receivers require an SMTP server; set host and from");
        }
        return new Subscriptions(
                new Routing(List.copyOf(subscriptions.values()), reader.labels()),
                new EndpointDirectory(endpoints, server, page(root.at("page"))),
                root.at(ACKNOWLEDGE).isThere() ? MatchReader.globs(root.at(ACKNOWLEDGE)) : List.of(),
                secrets.known(),
                shared);
    }

    private static void add(Subscription subscription, Section section, Map<String, Subscription> all)
            throws InvalidSubscriptions {
        if (all.putIfAbsent(subscription.name(), subscription) != null) {
            throw section.at(SharedSubscriptions.NAME)
                    .wrong("\"" + subscription.name() + "\" is already the name of another subscription");
        }
    }

    private List<EndpointReader> lentTo(Section root) throws InvalidSubscriptions {
        List<Glob> names = new ArrayList<>();
        for (Section name : root.at(LENT).each()) {
            names.add(new Glob(name.text()));
        }
        return Channels.shared(secrets.lending(names));
    }

    private static Optional<URI> page(Section page) throws InvalidSubscriptions {
        Optional<String> address = page.optionalText();
        if (address.isPresent() && !address.get().matches("https?://[^\\s/?#]+[^\\s?#]*")) {
            throw page.wrong("\"" + address.get() + "\" is not a valid web UI URL, such as"
                    + " https://pgbaton.example.com");
        }
        return address.map(URI::create);
    }
}

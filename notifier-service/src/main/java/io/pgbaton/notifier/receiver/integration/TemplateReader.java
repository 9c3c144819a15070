package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.SecretReader;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses and validates templates in the subscriptions file.
public final class TemplateReader {

    /// The list of placeholders, for key descriptions.
    public static final String PLACEHOLDER_HELP = Arrays.stream(Placeholder.values())
            .map(each -> "${" + each.key() + "} (" + each.description() + ")")
            .collect(Collectors.joining(", "));

    private final SecretReader secrets;

    public TemplateReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    /// Resolves secret references immediately. Other placeholders are expanded at delivery time.
    public Template read(ConfigNode section, String text) throws InvalidSubscriptionsException {
        // Errors quote the template, so validate it before inserting secrets.
        Optional<String> problem = new Template(SecretReader.withoutReferences(text)).problem();
        if (problem.isPresent()) {
            throw section.invalid(problem.get());
        }
        Template template = new Template(secrets.interpolate(section, text));
        if (template.problem().isPresent()) {
            throw section.invalid("a referenced secret contains ${…}, which would be expanded as a placeholder");
        }
        return template;
    }

    /// Returns empty if the key is absent.
    public Optional<Template> optional(ConfigNode section) throws InvalidSubscriptionsException {
        return section.isPresent() ? Optional.of(read(section, section.text())) : Optional.empty();
    }
}

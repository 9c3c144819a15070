package io.pgbaton.notifier.template;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads templates as they stand in the subscriptions file.
public final class TemplateReader {

    /// All that can be filled in, for the descriptions of keys.
    public static final String PLACES = Arrays.stream(Placeholder.values())
            .map(each -> "${" + each.word() + "} (" + each.meaning() + ")")
            .collect(Collectors.joining(", "));

    private final SecretReader secrets;

    public TemplateReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    /// References to secrets are followed now, everything else when something is told.
    public Template read(Section section, String text) throws InvalidSubscriptions {
        // a complaint repeats what it is about, so it is about what was written and not about what that leads to
        Optional<String> problem = new Template(SecretReader.withoutReferences(text)).problem();
        if (problem.isPresent()) {
            throw section.wrong(problem.get());
        }
        Template template = new Template(secrets.filledIn(section, text));
        if (template.problem().isPresent()) {
            throw section.wrong("a secret that this refers to has ${…} in it, which would be filled in");
        }
        return template;
    }

    /// Empty when there is none.
    public Optional<Template> optional(Section section) throws InvalidSubscriptions {
        return section.isThere() ? Optional.of(read(section, section.text())) : Optional.empty();
    }
}

package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.receiver.HttpReceiver.MessageContext;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A message template with `${…}` placeholders.
public record Template(String text) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}]*)}");
    private static final String DATA = "data.";

    /// Returns an error message if the template uses an unknown placeholder.
    Optional<String> problem() {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(placeholder -> placeholder.group(1))
                .filter(name ->
                        !name.startsWith(DATA) && Placeholder.named(name).isEmpty())
                .findFirst()
                .map(name -> "${" + name + "} is not a valid placeholder; valid placeholders are "
                        + Arrays.stream(Placeholder.values())
                                .map(Placeholder::key)
                                .collect(Collectors.joining(", "))
                        + " and data.NAME");
    }

    public String render(MessageContext context) {
        StringBuilder filled = new StringBuilder();
        Matcher placeholder = PLACEHOLDER.matcher(text);
        while (placeholder.find()) {
            placeholder.appendReplacement(filled, Matcher.quoteReplacement(value(placeholder.group(1), context)));
        }
        return placeholder.appendTail(filled).toString();
    }

    /// Whether the template is a single numeric placeholder, which is rendered as a JSON number.
    boolean isNumber() {
        return text.equals("${" + Placeholder.PRIORITY.key() + "}");
    }

    private static String value(String name, MessageContext context) {
        return name.startsWith(DATA)
                ? context.delivery().event().outcome().data().getOrDefault(name.substring(DATA.length()), "")
                : Placeholder.named(name)
                        .map(placeholder -> placeholder.value(context))
                        .orElse("");
    }

    /// Hides the text, which may contain secrets.
    @Override
    public String toString() {
        return "template";
    }
}

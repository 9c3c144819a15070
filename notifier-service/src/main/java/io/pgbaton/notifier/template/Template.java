package io.pgbaton.notifier.template;

import io.pgbaton.notifier.endpoint.HttpEndpoint.Telling;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A message template with `${…}` placeholders.
public record Template(String text) {

    private static final Pattern PLACE = Pattern.compile("\\$\\{([^{}]*)}");
    private static final String DATA = "data.";

    /// Returns an error message if the template uses an unknown placeholder.
    Optional<String> problem() {
        return PLACE.matcher(text)
                .results()
                .map(place -> place.group(1))
                .filter(name ->
                        !name.startsWith(DATA) && Placeholder.named(name).isEmpty())
                .findFirst()
                .map(name -> "${" + name + "} is not a valid placeholder; valid placeholders are "
                        + Arrays.stream(Placeholder.values())
                                .map(Placeholder::word)
                                .collect(Collectors.joining(", "))
                        + " and data.NAME");
    }

    public String filledIn(Telling telling) {
        StringBuilder filled = new StringBuilder();
        Matcher place = PLACE.matcher(text);
        while (place.find()) {
            place.appendReplacement(filled, Matcher.quoteReplacement(value(place.group(1), telling)));
        }
        return place.appendTail(filled).toString();
    }

    /// Whether the template is a single numeric placeholder, which is rendered as a JSON number.
    boolean isNumber() {
        return text.equals("${" + Placeholder.PRIORITY.word() + "}");
    }

    private static String value(String name, Telling telling) {
        return name.startsWith(DATA)
                ? telling.delivery().event().outcome().data().getOrDefault(name.substring(DATA.length()), "")
                : Placeholder.named(name).map(place -> place.value(telling)).orElse("");
    }

    /// Hides the text, which may contain secrets.
    @Override
    public String toString() {
        return "template";
    }
}

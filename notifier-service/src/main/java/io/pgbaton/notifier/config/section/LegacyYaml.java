package io.pgbaton.notifier.config.section;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.ScalarEvent;

/// Reads YAML like the releases without alias support, so that a file that started them starts this one too.
public final class LegacyYaml {

    private LegacyYaml() {}

    /// Returns the first document with each alias replaced by its name, or `yaml` if it cannot be parsed.
    public static String rewrite(String yaml) {
        StringWriter text = new StringWriter();
        Emitter emitter = new Emitter(text, new DumperOptions());
        try {
            for (Event event : new Yaml().parse(new StringReader(yaml))) {
                emitter.emit(event instanceof AliasEvent alias ? nameOf(alias) : event);
                if (event instanceof DocumentEndEvent) {
                    break;
                }
            }
            return text.toString();
        } catch (IOException | YAMLException _) {
            return yaml;
        }
    }

    private static ScalarEvent nameOf(AliasEvent alias) {
        return new ScalarEvent(
                null,
                null,
                new ImplicitTuple(false, true),
                alias.getAnchor(),
                alias.getStartMark(),
                alias.getEndMark(),
                DumperOptions.ScalarStyle.DOUBLE_QUOTED);
    }
}

package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A page of docs/operations whose `bash` blocks can be run as they are written.
public record Runbook(String text) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```bash\\n(.*?)^ *```$");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^([A-Z_]+)=");

    public static Runbook read(String page) throws IOException {
        return new Runbook(Files.readString(Path.of("../..", "docs", "operations", page)));
    }

    /// A block, and the hosts that its first line names.
    record Step(String script, List<RunbookHost> hosts) {}

    /// Returns the steps under `heading`. The first of `nodes` is the primary.
    List<Step> steps(String heading, List<RunbookHost> nodes) {
        return blocks(heading).stream()
                .map(block -> new Step(block, hostsOf(block, nodes)))
                .toList();
    }

    public static <T> List<T> hostsOf(String block, List<T> nodes) {
        String first = block.lines().findFirst().orElseThrow();
        return switch (first) {
            case "# On the primary", "# On the staging host" -> nodes.subList(0, 1);
            case "# On each standby" -> nodes.subList(1, nodes.size());
            case "# On every node", "# On every node, the primary first" -> nodes;
            default -> throw new AssertionError("The first line names no host: " + first);
        };
    }

    /// Returns values for exactly the variables that the page declares, so that any other variable is an error.
    Map<String, String> variables(RunbookHost host, Map<String, String> given) {
        Map<String, String> values = new HashMap<>(host.variables());
        values.putAll(given);
        List<String> declared = ASSIGNMENT
                .matcher(blocks("Variables").getFirst())
                .results()
                .map(assignment -> assignment.group(1))
                .toList();
        values.keySet().retainAll(declared);
        return values;
    }

    public List<String> blocks(String heading) {
        String marker = "\n## " + heading + "\n";
        assertThat(text).contains(marker);
        String section = text.substring(text.indexOf(marker) + marker.length()).split("\n## ", -1)[0];
        List<String> blocks = BLOCK.matcher(section)
                .results()
                .map(block -> block.group(1).stripTrailing().stripIndent())
                .toList();
        assertThat(blocks).as(heading).isNotEmpty();
        return blocks;
    }
}

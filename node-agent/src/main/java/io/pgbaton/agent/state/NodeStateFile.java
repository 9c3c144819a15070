package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.lease.NodeStateStore;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/// Stores the node's durable state as `name=value` lines. A final `end` line shows that the file is complete.
public final class NodeStateFile implements NodeStateStore {

    private static final String LAST_LINE = "end";

    private final Path file;

    public NodeStateFile(Path directory) {
        this.file = directory.resolve("standing");
    }

    @Override
    public NodeState read() {
        try {
            return parse(Files.readString(file));
        } catch (NoSuchFileException e) {
            return NodeState.NEW;
        } catch (IOException | IllegalArgumentException e) {
            throw new StateFileException("Failed to read " + file + ": " + e.getMessage()
                    + ". The file records the terms that this node has promised. Restore it, or remove it only when"
                    + " no other node of the cluster can be primary.");
        }
    }

    @Override
    public void write(NodeState state) {
        try {
            DurableFiles.replace(file, format(state));
        } catch (IOException e) {
            throw new StateFileException("Failed to write " + file + ": " + e.getMessage());
        }
    }

    private static String format(NodeState state) {
        return """
                promised=%s
                fenced=%s
                term=%s
                view=%d
                at_rest=%s
                end
                """.formatted(state.promised(), state.fenced(), state.term(), state.view(), state.keptStopped());
    }

    private static NodeState parse(String text) {
        if (!text.strip().endsWith(LAST_LINE)) {
            throw new IllegalArgumentException("the file is truncated");
        }
        Map<String, String> values = text.lines()
                .filter(line -> line.contains("="))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return new NodeState(
                new Term(number(values, "promised")),
                new Term(number(values, "fenced")),
                new Term(number(values, "term")),
                number(values, "view"),
                Boolean.parseBoolean(values.get("at_rest")));
    }

    private static long number(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return Long.parseLong(value);
    }
}

package io.pgbaton.agent.state;

import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores the [Lineage] as a text file with one `opened TIMELINE TERM` entry per line. An end marker shows that the
/// file is complete.
public final class LineageFile {

    private static final String LAST_LINE = "end";

    private final Path file;

    public LineageFile(Path directory) {
        this.file = directory.resolve("lineage");
    }

    /// Returns [Lineage#UNKNOWN] if the file does not exist.
    public Lineage read() {
        try {
            return parse(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Lineage.UNKNOWN;
        } catch (IOException | IllegalArgumentException e) {
            throw new StateFileException("cannot read " + file + ": " + e.getMessage()
                    + ". The file distinguishes this node's timelines from others with the same number. Remove it, and"
                    + " clone this node again unless it is the primary.");
        }
    }

    public void write(Lineage lineage) {
        try {
            DurableFiles.replace(file, text(lineage));
        } catch (IOException e) {
            throw new StateFileException("cannot write " + file + ": " + e.getMessage());
        }
    }

    private static String text(Lineage lineage) {
        List<String> lines = new ArrayList<>();
        lineage.opened().forEach(entry -> lines.add("opened " + entry.timeline() + " " + entry.term()));
        Lineage.Attempt attempt = lineage.attempt();
        if (attempt != null) {
            lines.add("attempt " + attempt.from() + " " + attempt.term());
        }
        Timeline reached = lineage.reached();
        if (reached != null) {
            lines.add("reached " + reached + " " + Term.NONE);
        }
        lines.add(LAST_LINE);
        return String.join("\n", lines) + "\n";
    }

    private static Lineage parse(String text) {
        if (!text.strip().endsWith(LAST_LINE)) {
            throw new IllegalArgumentException("the file is truncated");
        }
        List<ClusterView.Opened> opened = new ArrayList<>();
        Lineage.@Nullable Attempt attempt = null;
        @Nullable Timeline reached = null;
        for (String line : text.lines().toList()) {
            String[] fields = line.split(" ", 3);
            if (fields.length == 3) {
                Timeline timeline = new Timeline(Long.parseLong(fields[1]));
                Term term = new Term(Long.parseLong(fields[2]));
                switch (fields[0]) {
                    case "opened" -> opened.add(new ClusterView.Opened(timeline, term));
                    case "attempt" -> attempt = new Lineage.Attempt(term, timeline);
                    case "reached" -> reached = timeline;
                    default -> throw new IllegalArgumentException("unexpected line starting with " + fields[0]);
                }
            }
        }
        return new Lineage(opened, attempt, reached);
    }
}

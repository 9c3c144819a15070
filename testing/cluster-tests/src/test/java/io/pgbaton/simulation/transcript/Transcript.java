package io.pgbaton.simulation.transcript;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A transcript file: a comment, commands, a `----` line, and the expected output.
record Transcript(Path file, List<String> comments, List<String> commands, List<String> expected) {

    private static final Path DIRECTORY = Path.of("src/test/resources/transcripts");
    private static final String SEPARATOR = "----";

    static List<Transcript> all() {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .map(Transcript::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Transcript read(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            int separator = lines.contains(SEPARATOR) ? lines.indexOf(SEPARATOR) : lines.size();
            List<String> before = lines.subList(0, separator);
            return new Transcript(
                    file,
                    before.stream().filter(Transcript::isComment).toList(),
                    before.stream().filter(line -> !isComment(line)).toList(),
                    lines.subList(Math.min(separator + 1, lines.size()), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isComment(String line) {
        return line.startsWith("#");
    }

    void write(List<String> actual) {
        List<String> lines = Stream.of(comments.stream(), commands.stream(), Stream.of(SEPARATOR), actual.stream())
                .flatMap(each -> each)
                .toList();
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return file.getFileName().toString();
    }
}

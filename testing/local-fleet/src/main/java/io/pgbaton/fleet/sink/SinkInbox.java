package io.pgbaton.fleet.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Stores received messages as one JSON file each, so that another process can read them as they arrive.
public final class SinkInbox {

    private static final ObjectMapper JSON = JsonCodec.mapper();

    private final Path directory;
    private final AtomicLong number;

    public SinkInbox(Path directory) {
        this.directory = directory;
        this.number = new AtomicLong(files().size());
    }

    public void add(ReceivedMessage message) {
        String name = String.format(
                Locale.ROOT,
                "%06d-%s.json",
                number.incrementAndGet(),
                message.kind().name().toLowerCase(Locale.ROOT));
        try {
            TestDirectories.create(directory);
            Path unfinished = directory.resolve("." + name);
            JSON.writerWithDefaultPrettyPrinter().writeValue(unfinished.toFile(), message);
            AtomicFiles.move(unfinished, directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot store a message in " + directory, e);
        }
    }

    /// Returns all messages in order of arrival.
    public List<ReceivedMessage> messages() {
        return files().stream().map(SinkInbox::read).toList();
    }

    private List<Path> files() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d+-.*\\.json"))
                    .sorted(Comparator.comparing(
                            (Path file) -> file.getFileName().toString()))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + directory, e);
        }
    }

    private static ReceivedMessage read(Path file) {
        try {
            return JSON.readValue(file.toFile(), ReceivedMessage.class);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}

package io.pgbaton.agent.clone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The tablespace locations (by OID) and the external WAL directory, if any, of the existing data directory.
public record ExistingLayout(Map<String, Path> tablespaces, Optional<Path> wal) {

    public static final ExistingLayout NONE = new ExistingLayout(Map.of(), Optional.empty());

    public ExistingLayout {
        tablespaces = Map.copyOf(tablespaces);
    }

    public static ExistingLayout of(Path dataDirectory) throws IOException {
        Map<String, Path> tablespaces = new HashMap<>();
        Path links = dataDirectory.resolve("pg_tblspc");
        for (Path link : Files.isDirectory(links) ? entries(links) : List.<Path>of()) {
            if (Files.isSymbolicLink(link)) {
                tablespaces.put(link.getFileName().toString(), target(link));
            }
        }
        Path wal = dataDirectory.resolve("pg_wal");
        return new ExistingLayout(tablespaces, Files.isSymbolicLink(wal) ? Optional.of(target(wal)) : Optional.empty());
    }

    boolean contains(Path location) {
        return tablespaces.containsValue(location)
                || wal.filter(location::equals).isPresent();
    }

    static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Path target(Path link) throws IOException {
        return link.resolveSibling(Files.readSymbolicLink(link)).normalize();
    }
}

package io.pgbaton.agent.clone;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.request.CloneOptions.ExternalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;

/// Configuration files that a base backup does not include because they are outside the data directory.
record ExternalConfiguration(SourceFiles.ExternalConfigFiles files, ExternalFiles where) {

    /// Writes the files into `copy`, or to the same paths as on the source host. `copy` will become
    /// `dataDirectory`.
    void write(Path copy, Path dataDirectory) throws IOException {
        if (where == ExternalFiles.PGDATA) {
            redirectSettings(copy, dataDirectory);
        }
        for (Map.Entry<Path, byte[]> file : files.contents().entrySet()) {
            Path target = where == ExternalFiles.PGDATA ? copy.resolve(nameInCopy(file.getKey())) : file.getKey();
            try {
                Files.createDirectories(target.getParent());
                Path temporary = target.resolveSibling(target.getFileName() + ".pgbaton");
                Files.write(temporary, file.getValue());
                Files.setPosixFilePermissions(
                        temporary,
                        Files.exists(target)
                                ? Files.getPosixFilePermissions(target)
                                : PosixFilePermissions.fromString("rw-------"));
                DurableFiles.sync(temporary);
                DurableFiles.move(temporary, target);
            } catch (IOException e) {
                throw new IOException(
                        "cannot write " + target + " (" + e.getClass().getSimpleName()
                                + "): give the PostgreSQL user write access, or clone with"
                                + " --copy-external-config-files=pgdata",
                        e);
            }
        }
    }

    /// An included file keeps its path relative to `postgresql.conf`.
    private Path nameInCopy(Path file) {
        Path main = files.locations().get("config_file");
        return main == null
                        || files.locations().containsValue(file)
                        || !file.normalize().startsWith(main.resolveSibling(""))
                ? file.getFileName()
                : main.resolveSibling("").relativize(file.normalize());
    }

    /// The copied configuration still refers to the original paths. `config_file` cannot be set in a file, and
    /// defaults to the data directory anyway.
    private void redirectSettings(Path copy, Path dataDirectory) throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        files.locations().forEach((setting, path) -> {
            if (!setting.equals("config_file")) {
                settings.put(setting, dataDirectory.resolve(path.getFileName()).toString());
            }
        });
        if (!settings.isEmpty()) {
            new DataDirectory(copy).autoConf().set(settings);
        }
    }
}

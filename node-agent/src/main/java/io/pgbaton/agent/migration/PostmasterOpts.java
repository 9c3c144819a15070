package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.postgres.ShellWords;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// Reads the server's command line from `postmaster.opts` in the data directory named by repmgr.conf.
final class PostmasterOpts {

    private PostmasterOpts() {}

    static AdoptionFacts.StartCommand read(RepmgrFile conf) {
        Path file = Path.of(conf.get("data_directory").orElseThrow()).resolve("postmaster.opts");
        try {
            List<String> words = ShellWords.split(Files.readString(file));
            return words.isEmpty()
                    ? unknown(file + " is empty")
                    : new AdoptionFacts.StartCommand(words.getFirst(), words.subList(1, words.size()), null);
        } catch (NoSuchFileException e) {
            return unknown(file + " does not exist");
        } catch (AccessDeniedException e) {
            return unknown(file + " is not readable");
        } catch (IOException e) {
            return unknown(file + ": " + e.getMessage());
        }
    }

    private static AdoptionFacts.StartCommand unknown(String problem) {
        return new AdoptionFacts.StartCommand("", List.of(), problem);
    }
}

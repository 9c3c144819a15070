package io.pgbaton.agent.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns what the guard noted while nobody could tell it into events. The guard has no bus: it appends a line to
/// `facts` in the state directory. The lines are put aside here, told, and deleted when Kafka has them; an agent that
/// dies before that tells them again under the same ids, so that they stay one event each.
public final class GuardFacts {

    private static final Logger LOG = LoggerFactory.getLogger(GuardFacts.class);
    /// When (boot and milliseconds), which term, or 0, and a sentence.
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) (.+)");

    private final Path facts;
    private final Path telling;
    private final BooleanSupplier allSent;
    private boolean told;

    /// What the guard did: `when` tells it from every other one, `term` is what it gave up, 0 when that was none.
    public record Fact(String when, long term, String sentence) {

        /// Of the host.
        public String boot() {
            return when.substring(0, Math.max(0, when.indexOf(':')));
        }
    }

    /// `allSent`: no event waits for Kafka.
    public GuardFacts(Path stateDirectory, BooleanSupplier allSent) {
        this.facts = stateDirectory.resolve("facts");
        this.telling = stateDirectory.resolve("facts.telling");
        this.allSent = allSent;
    }

    /// At most two files are looked for, so it may be called at every look.
    public void tell(Consumer<Fact> teller) {
        try {
            if (told && allSent.getAsBoolean()) {
                Files.deleteIfExists(telling);
                told = false;
            }
            if (!told && (Files.exists(telling) || putAside())) {
                lines().forEach(line -> tell(line, teller));
                told = true;
            }
        } catch (IOException e) {
            LOG.debug("what the guard noted cannot be told yet: {}", e.toString());
        }
    }

    private boolean putAside() throws IOException {
        try {
            Files.move(facts, telling, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(telling);
    }

    private static void tell(String line, Consumer<Fact> teller) {
        Matcher fact = LINE.matcher(line);
        // else half a line of a disk that was full
        if (fact.matches()) {
            teller.accept(new Fact(fact.group(1), Long.parseLong(fact.group(2)), "its guard " + fact.group(3)));
        }
    }
}

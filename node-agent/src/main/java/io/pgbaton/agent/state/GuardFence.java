package io.pgbaton.agent.state;

import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The highest term that the guard has fenced on this agent's behalf (rule L3). When the guard wrote it, no server
/// process was left. The agent is bound by the higher of this term and its own fence record.
public final class GuardFence {

    private static final Pattern CONTENT = Pattern.compile("term=(\\d{1,18})\\s*");

    private final Path file;

    public GuardFence(Path stateDirectory) {
        this.file = stateDirectory.resolve("fenced");
    }

    /// Returns [Term#NONE] if the guard has never fenced. A malformed file stops the agent, which could otherwise
    /// promote in a term that was already released.
    public Term read() {
        String text;
        try {
            text = Files.readString(file);
        } catch (NoSuchFileException e) {
            return Term.NONE;
        } catch (IOException e) {
            throw new StateFileException("cannot read " + file + ": " + e.getMessage());
        }
        Matcher matcher = CONTENT.matcher(text);
        if (!matcher.matches()) {
            throw new StateFileException(
                    file + " is corrupt (expected term=NUMBER). It records the term that this node has released."
                            + " Restore it, or remove it only if no other node of the cluster can be primary.");
        }
        return new Term(Long.parseLong(matcher.group(1)));
    }
}

package io.pgbaton.notifier.config.section;

import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.endpoint.Secret;
import io.pgbaton.notifier.matching.Glob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Follows a reference to a secret: `${env:NAME}`, or `${file:PATH}` beside the subscriptions. Never repeats
/// what it read.
public final class SecretReader {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(env|file):([^{}]+)}");

    /// Far more than a key, or all authorities that a host knows.
    private static final int MOST_BYTES = 1 << 20;

    private final UnaryOperator<@Nullable String> environment;
    private final Predicate<String> lent;
    private final KnownSecrets known;
    /// The files that the notifier's own subscriptions have named.
    private final Set<String> ownFiles;
    private final boolean onlyChecks;

    public SecretReader(UnaryOperator<@Nullable String> environment) {
        this(environment, _ -> true, new KnownSecrets(), ConcurrentHashMap.newKeySet(), false);
    }

    private SecretReader(
            UnaryOperator<@Nullable String> environment,
            Predicate<String> lent,
            KnownSecrets known,
            Set<String> ownFiles,
            boolean onlyChecks) {
        this.environment = environment;
        this.lent = lent;
        this.known = known;
        this.ownFiles = ownFiles;
        this.onlyChecks = onlyChecks;
    }

    /// For what did not come with the file: it gets at these variables and files only, and at nothing outside the
    /// folder. Else whoever may subscribe could have all that this host keeps sent to himself.
    public SecretReader lending(List<Glob> names) {
        return new SecretReader(
                environment,
                name -> isInFolder(name) && names.stream().anyMatch(glob -> glob.matches(name)),
                known,
                ownFiles,
                onlyChecks);
    }

    /// For a text that somebody only wants checked. It opens no file outside the folder but those that the notifier
    /// uses anyway, puts no secret into a text, where it could be compared with a guess, and leaves no trace here.
    public SecretReader checking() {
        return new SecretReader(environment, lent, new KnownSecrets(), Set.copyOf(ownFiles), true);
    }

    private static boolean isInFolder(String name) {
        return !name.startsWith("/") && !name.contains("..");
    }

    private void demandLent(Section section, String name) throws InvalidSubscriptions {
        if (!lent.test(name)) {
            throw section.wrong("what is subscribed through REST may not refer to " + name
                    + ": shared-secrets in the notifier's own file names what it may");
        }
    }

    /// All that it has ever read.
    public KnownSecrets known() {
        return known;
    }

    public static boolean isReference(String text) {
        return REFERENCE.matcher(text).matches();
    }

    /// The text itself, or what the reference leads to.
    public String resolved(Section section) throws InvalidSubscriptions {
        return isReference(section.text()) ? referenced(section) : section.text();
    }

    public String referenced(Section section) throws InvalidSubscriptions {
        Matcher reference = REFERENCE.matcher(section.text());
        if (!reference.matches()) {
            throw section.wrong(
                    "a secret does not stand in this file: write ${env:NAME}, or ${file:PATH} with a file beside it");
        }
        return value(section, reference);
    }

    public Secret secret(Section section) throws InvalidSubscriptions {
        return Secret.of(referenced(section));
    }

    /// One or several, while they are changed.
    public List<Secret> secrets(Section section) throws InvalidSubscriptions {
        List<Secret> all = new ArrayList<>();
        for (Section each : section.each()) {
            all.add(secret(each));
        }
        return all;
    }

    /// The text with what its references lead to, wherever in it they stand.
    public String filledIn(Section section, String text) throws InvalidSubscriptions {
        StringBuilder filled = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String value = value(section, reference);
            reference.appendReplacement(filled, onlyChecks ? "" : Matcher.quoteReplacement(value));
        }
        return reference.appendTail(filled).toString();
    }

    /// The text as far as it may be shown.
    public static String withoutReferences(String text) {
        return REFERENCE.matcher(text).replaceAll("…");
    }

    private String value(Section section, Matcher reference) throws InvalidSubscriptions {
        String value = looked(section, reference);
        remember(section, value);
        return value;
    }

    private void remember(Section section, String secret) throws InvalidSubscriptions {
        try {
            known.add(secret);
        } catch (IllegalArgumentException _) {
            // its message has the secret in it
            throw section.wrong("what this refers to begins like an address, and is none");
        }
    }

    private String looked(Section section, Matcher reference) throws InvalidSubscriptions {
        String name = reference.group(2);
        if (reference.group(1).equals("file")) {
            return lines(section, name).getFirst();
        }
        demandLent(section, name);
        String value = environment.apply(name);
        if (value == null || value.isBlank()) {
            throw section.wrong("the environment has no variable " + name);
        }
        return value.strip();
    }

    /// The lines of a file, without empty ones and comments.
    public List<String> lines(Section section) throws InvalidSubscriptions {
        List<String> lines = lines(section, section.text());
        for (String line : lines) {
            remember(section, line);
        }
        return lines;
    }

    private List<String> lines(Section section, String file) throws InvalidSubscriptions {
        List<String> lines = new ArrayList<>();
        for (String line : content(section, file).lines().toList()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                lines.add(line.strip());
            }
        }
        if (lines.isEmpty()) {
            throw section.wrong("the file " + file + " is empty");
        }
        return lines;
    }

    public String content(Section section) throws InvalidSubscriptions {
        return content(section, section.text());
    }

    private String content(Section section, String file) throws InvalidSubscriptions {
        demandLent(section, file);
        if (!onlyChecks) {
            ownFiles.add(file);
        } else if (!isInFolder(file) && !ownFiles.contains(file)) {
            throw section.wrong("a check does not open " + file + ": only files beside the notifier's subscriptions,"
                    + " and those that these name already");
        }
        Path folder = section.file().toAbsolutePath().getParent();
        try {
            Path path = folder == null ? Path.of(file) : folder.resolve(file);
            // a device or a pipe may never end
            if (Files.size(path) > MOST_BYTES || !Files.isRegularFile(path)) {
                throw section.wrong("the file " + file + " is not a plain file of 1 MiB at most");
            }
            return ByteOrderMark.without(Files.readString(path));
        } catch (IOException | InvalidPathException e) {
            throw section.wrong("the file " + file + " cannot be read");
        }
    }
}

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

/// Resolves references to secrets: `${env:NAME}`, or `${file:PATH}` relative to the subscriptions file. Error
/// messages never include the value.
public final class SecretReader {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(env|file):([^{}]+)}");

    /// Far larger than any key or system CA bundle.
    private static final int MOST_BYTES = 1 << 20;

    private final UnaryOperator<@Nullable String> environment;
    private final Predicate<String> lent;
    private final KnownSecrets known;
    /// The files that the subscriptions file has referenced.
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

    /// Returns a reader for API-managed subscriptions, limited to the matching variables and to matching files
    /// inside the directory. Otherwise any user who may subscribe could exfiltrate this host's secrets.
    public SecretReader lending(List<Glob> names) {
        return new SecretReader(
                environment,
                name -> isInFolder(name) && names.stream().anyMatch(glob -> glob.matches(name)),
                known,
                ownFiles,
                onlyChecks);
    }

    /// Returns a reader for validating submitted text. It opens files outside the directory only if the notifier
    /// already uses them, never interpolates a secret (which could be compared with a guess), and does not change
    /// this reader's state.
    public SecretReader checking() {
        return new SecretReader(environment, lent, new KnownSecrets(), Set.copyOf(ownFiles), true);
    }

    private static boolean isInFolder(String name) {
        return !name.startsWith("/") && !name.contains("..");
    }

    private void demandLent(Section section, String name) throws InvalidSubscriptions {
        if (!lent.test(name)) {
            throw section.wrong("API-managed subscriptions may not reference " + name
                    + "; add it to shared-secrets in the subscriptions file");
        }
    }

    /// Returns all secrets read so far.
    public KnownSecrets known() {
        return known;
    }

    public static boolean isReference(String text) {
        return REFERENCE.matcher(text).matches();
    }

    /// Returns the referenced value if the text is a reference, and otherwise the text itself.
    public String resolved(Section section) throws InvalidSubscriptions {
        return isReference(section.text()) ? referenced(section) : section.text();
    }

    public String referenced(Section section) throws InvalidSubscriptions {
        Matcher reference = REFERENCE.matcher(section.text());
        if (!reference.matches()) {
            throw section.wrong(
                    "inline secrets are not allowed; use ${env:NAME}, or ${file:PATH} relative to this file");
        }
        return value(section, reference);
    }

    public Secret secret(Section section) throws InvalidSubscriptions {
        return Secret.of(referenced(section));
    }

    /// Reads one secret, or several during rotation.
    public List<Secret> secrets(Section section) throws InvalidSubscriptions {
        List<Secret> all = new ArrayList<>();
        for (Section each : section.each()) {
            all.add(secret(each));
        }
        return all;
    }

    /// Replaces every reference in the text with its value.
    public String filledIn(Section section, String text) throws InvalidSubscriptions {
        StringBuilder filled = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String value = value(section, reference);
            reference.appendReplacement(filled, onlyChecks ? "" : Matcher.quoteReplacement(value));
        }
        return reference.appendTail(filled).toString();
    }

    /// Replaces every reference with an ellipsis, for display.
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
            // The exception's message contains the secret.
            throw section.wrong("the referenced value starts like a URL but is not a valid one");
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
            throw section.wrong("the environment variable " + name + " is not set");
        }
        return value.strip();
    }

    /// Returns the lines of a file, skipping blank lines and comments.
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
            throw section.wrong("validation cannot open " + file + ": it reads only files in the directory of the subscriptions file"
                    + " and files that it already references");
        }
        Path folder = section.file().toAbsolutePath().getParent();
        try {
            Path path = folder == null ? Path.of(file) : folder.resolve(file);
            // Reading a device or a pipe might never finish.
            if (Files.size(path) > MOST_BYTES || !Files.isRegularFile(path)) {
                throw section.wrong("the file " + file + " must be a regular file of at most 1 MiB");
            }
            return ByteOrderMark.without(Files.readString(path));
        } catch (IOException | InvalidPathException e) {
            throw section.wrong("the file " + file + " cannot be read");
        }
    }
}

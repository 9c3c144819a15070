package io.pgbaton.notifier.config.section;

import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.notifier.httpclient.ProxyEnvironment;
import io.pgbaton.notifier.receiver.Secret;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.Glob;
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
    private static final int MAX_FILE_BYTES = 1 << 20;

    private final UnaryOperator<@Nullable String> environment;
    private final Predicate<String> allowed;
    private final SecretMasker known;
    /// The files that the subscriptions file has referenced.
    private final Set<String> ownFiles;
    private final boolean validateOnly;
    private final ProxyEnvironment proxies;

    public SecretReader(UnaryOperator<@Nullable String> environment) {
        this(
                environment,
                _ -> true,
                new SecretMasker(),
                ConcurrentHashMap.newKeySet(),
                false,
                ProxyEnvironment.of(environment));
    }

    private SecretReader(
            UnaryOperator<@Nullable String> environment,
            Predicate<String> allowed,
            SecretMasker known,
            Set<String> ownFiles,
            boolean validateOnly,
            ProxyEnvironment proxies) {
        this.proxies = proxies;
        this.environment = environment;
        this.allowed = allowed;
        this.known = known;
        this.ownFiles = ownFiles;
        this.validateOnly = validateOnly;
    }

    /// Returns a reader for API-managed subscriptions, limited to the matching variables and to matching files
    /// inside the directory. Otherwise any user who may subscribe could exfiltrate this host's secrets.
    public SecretReader restrictedTo(List<Glob> names) {
        return new SecretReader(
                environment,
                name -> isInDirectory(name) && names.stream().anyMatch(glob -> glob.matches(name)),
                known,
                ownFiles,
                validateOnly,
                proxies);
    }

    /// Returns a reader for validating submitted text. It opens files outside the directory only if the notifier
    /// already uses them, never interpolates a secret (which could be compared with a guess), and does not change
    /// this reader's state.
    public SecretReader forValidation() {
        return new SecretReader(environment, allowed, new SecretMasker(), Set.copyOf(ownFiles), true, proxies);
    }

    private static boolean isInDirectory(String name) {
        return !name.startsWith("/") && !name.contains("..");
    }

    private void requireAllowed(ConfigNode section, String name) throws InvalidSubscriptionsException {
        if (!allowed.test(name)) {
            throw section.invalid("API-managed subscriptions may not reference " + name
                    + "; add it to shared-secrets in the subscriptions file");
        }
    }

    ProxyEnvironment proxies() {
        return proxies;
    }

    /// Returns all secrets read so far.
    public SecretMasker known() {
        return known;
    }

    public static boolean isReference(String text) {
        return REFERENCE.matcher(text).matches();
    }

    /// Returns the referenced value if the text is a reference, and otherwise the text itself.
    public String resolved(ConfigNode section) throws InvalidSubscriptionsException {
        return isReference(section.text()) ? referenced(section) : section.text();
    }

    public String referenced(ConfigNode section) throws InvalidSubscriptionsException {
        Matcher reference = REFERENCE.matcher(section.text());
        if (!reference.matches()) {
            throw section.invalid(
                    "inline secrets are not allowed; use ${env:NAME}, or ${file:PATH} relative to this file");
        }
        return value(section, reference);
    }

    public Secret secret(ConfigNode section) throws InvalidSubscriptionsException {
        return Secret.of(referenced(section));
    }

    /// Reads one secret, or several during rotation.
    public List<Secret> secrets(ConfigNode section) throws InvalidSubscriptionsException {
        List<Secret> all = new ArrayList<>();
        for (ConfigNode each : section.elements()) {
            all.add(secret(each));
        }
        return all;
    }

    /// Replaces every reference in the text with its value.
    public String interpolate(ConfigNode section, String text) throws InvalidSubscriptionsException {
        StringBuilder filled = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String value = value(section, reference);
            reference.appendReplacement(filled, validateOnly ? "" : Matcher.quoteReplacement(value));
        }
        return reference.appendTail(filled).toString();
    }

    /// Replaces every reference with an ellipsis, for display.
    public static String withoutReferences(String text) {
        return REFERENCE.matcher(text).replaceAll("…");
    }

    private String value(ConfigNode section, Matcher reference) throws InvalidSubscriptionsException {
        String value = lookUp(section, reference);
        remember(section, value);
        return value;
    }

    private void remember(ConfigNode section, String secret) throws InvalidSubscriptionsException {
        try {
            known.add(secret);
        } catch (IllegalArgumentException _) {
            // The exception's message contains the secret.
            throw section.invalid("the referenced value starts like a URL but is not a valid one");
        }
    }

    private String lookUp(ConfigNode section, Matcher reference) throws InvalidSubscriptionsException {
        String name = reference.group(2);
        if (reference.group(1).equals("file")) {
            return lines(section, name).getFirst();
        }
        requireAllowed(section, name);
        String value = environment.apply(name);
        if (value == null || value.isBlank()) {
            throw section.invalid("the environment variable " + name + " is not set");
        }
        return value.strip();
    }

    /// Returns the lines of a file, skipping blank lines and comments.
    public List<String> lines(ConfigNode section) throws InvalidSubscriptionsException {
        List<String> lines = lines(section, section.text());
        for (String line : lines) {
            remember(section, line);
        }
        return lines;
    }

    private List<String> lines(ConfigNode section, String file) throws InvalidSubscriptionsException {
        List<String> lines = new ArrayList<>();
        for (String line : content(section, file).lines().toList()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                lines.add(line.strip());
            }
        }
        if (lines.isEmpty()) {
            throw section.invalid("the file " + file + " is empty");
        }
        return lines;
    }

    public String content(ConfigNode section) throws InvalidSubscriptionsException {
        return content(section, section.text());
    }

    private String content(ConfigNode section, String file) throws InvalidSubscriptionsException {
        requireAllowed(section, file);
        if (!validateOnly) {
            ownFiles.add(file);
        } else if (!isInDirectory(file) && !ownFiles.contains(file)) {
            throw section.invalid("validation cannot open " + file
                    + ": it reads only files in the directory of the subscriptions file"
                    + " and files that it already references");
        }
        Path directory = section.file().toAbsolutePath().getParent();
        try {
            Path path = directory == null ? Path.of(file) : directory.resolve(file);
            // Reading a device or a pipe might never finish.
            if (Files.size(path) > MAX_FILE_BYTES || !Files.isRegularFile(path)) {
                throw section.invalid("the file " + file + " must be a regular file of at most 1 MiB");
            }
            return ByteOrderMark.without(Files.readString(path));
        } catch (IOException | InvalidPathException e) {
            throw section.invalid("the file " + file + " cannot be read");
        }
    }
}

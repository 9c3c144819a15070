package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The fleet's join tokens. A token is valid until it is used, is withdrawn or expires.
public record JoinTokens(CaDirectory directory, InstantSource clock) {

    public static final Duration DEFAULT_VALIDITY = Duration.ofHours(1);

    private static final String USED = ".used";
    private static final String KEY = ".key";
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final String REFUSED = ".refused";
    private static final int MAX_REPORTED_REFUSALS = 10;

    /// What a token permits. `hosts` are patterns for the names and addresses allowed in the certificate; if empty,
    /// any host that belongs to no other identity is allowed. `secret` is a hash.
    public record Offer(ClusterId cluster, NodeId node, List<String> hosts, Instant until, String secret) {

        @Override
        public String toString() {
            return "Offer[node " + node + " of " + cluster + " until " + until + "]";
        }
    }

    /// A public key, and the hash of the signing request that proves its possession.
    record Use(String publicKey, String request) {}

    /// The result of looking up a token.
    public sealed interface Lookup {}

    public record Valid(Offer offer) implements Lookup {}

    /// `offer` is present only if the caller supplied the correct secret.
    public record Invalid(String reason, Optional<Offer> offer) implements Lookup {}

    public JoinToken create(ClusterId cluster, NodeId node, List<String> hosts, Duration validity) {
        if (!Files.exists(directory.issuer())) {
            throw new CredentialsException(directory.issuer()
                    + " is missing: it must contain the URL at which nodes reach the failover service,"
                    + " such as https://services:8741");
        }
        JoinToken token = JoinSecrets.newToken(directory);
        Offer offer = new Offer(cluster, node, hosts, clock.instant().plus(validity), JoinSecrets.hash(token.secret()));
        try {
            PrivateFile.createDirectory(directory.joins());
            deleteExpired();
            PrivateFile.write(directory.joins().resolve(token.id()), JsonCodec.write(offer));
            return token;
        } catch (IOException e) {
            throw new CredentialsException("failed to create a join token: " + e.getMessage());
        }
    }

    /// Looks up a token. A wrong secret gives the same result as an unknown ID.
    public Lookup find(String id, String secret) {
        return find(id, secret, new Use("", ""));
    }

    /// A used token stays valid for the public key that it was used for, so that a lost response can be requested
    /// again.
    Lookup find(String id, String secret, Use use) {
        Invalid unknown = new Invalid(
                "unknown join token: run `pgbaton security join CLUSTER NODE` to create one", Optional.empty());
        if (!JoinSecrets.isId(id)) {
            return unknown;
        }
        Path file = directory.joins().resolve(id);
        Optional<Offer> open = read(file);
        Optional<Offer> known = open.or(() -> read(used(file)));
        if (known.isEmpty() || !JoinSecrets.matches(known.get().secret(), secret)) {
            return unknown;
        }
        String description = "the join token of node " + known.get().node() + " of cluster "
                + known.get().cluster();
        if (open.isEmpty() && !isRetry(id, use)) {
            return new Invalid(
                    description + " has already been used: create a new one. If you did not use it, run"
                            + " `pgbaton security revoke node/" + known.get().cluster() + "/"
                            + known.get().node() + "`",
                    known);
        }
        return clock.instant().isAfter(known.get().until())
                ? new Invalid(description + " expired at " + known.get().until() + ": create a new one", known)
                : new Valid(known.get());
    }

    /// Marks a token as used. The caller holds the CA's lock.
    void consume(String id, Use use) throws IOException {
        Path file = directory.joins().resolve(id);
        Path uses = directory.joins().resolve(id + KEY);
        if (!Files.exists(used(file))) {
            PrivateFile.write(uses, use.publicKey() + "\n");
            AtomicFiles.move(file, used(file));
        }
        PrivateFile.appendLines(uses, use.request() + "\n");
    }

    /// A retry signs a new request with the same key, which a replay does not.
    private boolean isRetry(String id, Use use) {
        try {
            List<String> lines = Files.readAllLines(directory.joins().resolve(id + KEY));
            return lines.indexOf(use.publicKey()) == 0 && !lines.contains(use.request());
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether to record a refusal. Only the first few per token are recorded, so that retries cannot fill the
    /// disk.
    boolean shouldReportRefusal(String id) {
        Path counterFile = directory.joins().resolve(id + REFUSED);
        try {
            boolean report = !Files.exists(counterFile) || Files.size(counterFile) < MAX_REPORTED_REFUSALS;
            if (report) {
                PrivateFile.append(counterFile, ".");
            }
            return report;
        } catch (IOException e) {
            return true;
        }
    }

    /// Returns the tokens that can still be used.
    public List<Offer> open() {
        return files().filter(file -> !file.toString().endsWith(USED))
                .flatMap(file -> read(file).stream())
                .filter(offer -> clock.instant().isBefore(offer.until()))
                .toList();
    }

    /// Whether a usable token exists for this node.
    public boolean isOpen(ClusterId cluster, NodeId node) {
        return open().stream()
                .anyMatch(
                        offer -> offer.cluster().equals(cluster) && offer.node().equals(node));
    }

    /// Invalidates all existing tokens for this node.
    public void withdraw(ClusterId cluster, NodeId node) {
        remove(offer -> offer.cluster().equals(cluster) && offer.node().equals(node));
    }

    private void deleteExpired() {
        Instant old = clock.instant().minus(RETENTION);
        remove(offer -> offer.until().isBefore(old));
    }

    private void remove(Predicate<Offer> filter) {
        for (Path file : files().toList()) {
            if (read(file).filter(filter).isPresent()) {
                try {
                    Files.deleteIfExists(file);
                    Files.deleteIfExists(
                            file.resolveSibling(file.getFileName().toString().replace(USED, "") + KEY));
                    Files.deleteIfExists(
                            file.resolveSibling(file.getFileName().toString().replace(USED, "") + REFUSED));
                } catch (IOException e) {
                    throw new CredentialsException("failed to delete a join token: " + e.getMessage());
                }
            }
        }
    }

    private Stream<Path> files() {
        if (!Files.isDirectory(directory.joins())) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.list(directory.joins())) {
            return files.toList().stream();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + directory.joins() + ": " + e.getMessage());
        }
    }

    private static Path used(Path file) {
        return file.resolveSibling(file.getFileName() + USED);
    }

    private static Optional<Offer> read(Path file) {
        return new JsonFile<>(file, Offer.class).readIfValid();
    }
}

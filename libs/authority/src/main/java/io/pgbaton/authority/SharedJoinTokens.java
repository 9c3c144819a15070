package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tokens of `pgbaton join`, each of which admits several hosts.
public record SharedJoinTokens(CaDirectory directory, InstantSource clock) {

    /// The restrictions of a token.
    ///
    /// @param cluster the only cluster that hosts can join, or null for the clusters that this token creates
    /// @param hosts patterns for the hosts, or empty for any. A host of another identity must be listed exactly
    public record Limits(@Nullable ClusterId cluster, int nodes, List<String> hosts, Instant until) {}

    /// `secret` is a hash.
    record Stored(Limits limits, String secret, int used) {}

    public JoinToken create(Limits limits) {
        if (!Files.exists(directory.joinSettings())) {
            throw new CredentialsException(directory.joinSettings()
                    + " is missing or not readable: run this command as root on the host that `pgbaton init` set up");
        }
        JoinToken token = JoinSecrets.newToken(directory);
        file(token.id()).write(new Stored(limits, JoinSecrets.hash(token.secret()), 0));
        return token;
    }

    /// Throws a [CredentialsException] if the token is unknown or has expired.
    Stored require(String id, String secret) {
        Stored token = Optional.of(id)
                .filter(JoinSecrets::isId)
                .flatMap(valid -> file(valid).read())
                .filter(stored -> JoinSecrets.matches(stored.secret(), secret))
                .orElseThrow(() -> new CredentialsException(
                        "unknown token: run `pgbaton token join` on the control host to create one"));
        if (clock.instant().isAfter(token.limits().until())) {
            throw new CredentialsException("the token expired at "
                    + token.limits().until() + ": run `pgbaton token join --cluster NAME` on the control host");
        }
        return token;
    }

    void countUse(String id, Stored token) {
        file(id).write(new Stored(token.limits(), token.secret(), token.used() + 1));
    }

    /// Deletes all tokens, and returns their number.
    public int withdrawAll() {
        directory.requireCaHost();
        return CertificateAuthority.withRevocationLock(directory, () -> {
            try (Stream<Path> listing = Files.list(folder())) {
                List<Path> files = listing.toList();
                for (Path file : files) {
                    Files.delete(file);
                }
                return files.size();
            } catch (NoSuchFileException _) {
                return 0;
            } catch (IOException e) {
                throw new CredentialsException("failed to delete the join tokens: " + e);
            }
        });
    }

    Path folder() {
        return directory.path().resolve("shared-joins");
    }

    private JsonFile<Stored> file(String id) {
        return new JsonFile<>(folder().resolve(id), Stored.class);
    }
}

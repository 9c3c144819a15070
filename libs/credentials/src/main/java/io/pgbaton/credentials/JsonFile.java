package io.pgbaton.credentials;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// A record that is stored as a [PrivateFile]. Failures throw a [CredentialsException].
public record JsonFile<T>(Path path, Class<T> type) {

    /// Returns empty if the file does not exist.
    public Optional<T> read() {
        try {
            String text = ByteOrderMark.without(Files.readString(path));
            if (JsonCodec.read(text.getBytes(StandardCharsets.UTF_8), type) instanceof JsonCodec.Known<T>(T value)) {
                return Optional.of(value);
            }
            // The parser's message could quote a secret.
            throw new CredentialsException(path + " is not valid JSON or lacks a field");
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + path + ": " + e);
        }
    }

    /// Returns empty if the file is missing, unreadable or invalid.
    public Optional<T> readIfValid() {
        try {
            return read();
        } catch (CredentialsException _) {
            return Optional.empty();
        }
    }

    public void write(T value) {
        try {
            PrivateFile.createDirectory(Objects.requireNonNull(path.getParent()));
            PrivateFile.write(path, JsonCodec.write(value));
        } catch (IOException e) {
            throw new CredentialsException("failed to write " + path + ": " + e);
        }
    }
}

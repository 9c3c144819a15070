package io.pgbaton.agent.postgres;

import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The passwords that a rotation has given to the agents' roles. A server can still expect an older one, because it
/// lags, was restored, or was promoted before the change reached it.
///
/// @param rotation the operation that made the first of `passwords`
/// @param passwords the newest first. The last one is from before any rotation, and a joining node still receives it.
public record PasswordHistory(String rotation, Map<String, List<String>> passwords) {

    public static final PasswordHistory NONE = new PasswordHistory("", Map.of());

    private static final String FILE = "passwords";

    public static PasswordHistory read(Path stateDirectory) {
        Path file = stateDirectory.resolve(FILE);
        return Files.exists(file)
                        && JsonCodec.read(
                                        ConfigurationFiles.text(file).getBytes(StandardCharsets.UTF_8),
                                        PasswordHistory.class)
                                instanceof JsonCodec.Known<PasswordHistory>(PasswordHistory stored)
                ? stored
                : NONE;
    }

    public void write(Path stateDirectory) throws IOException {
        DurableFiles.replace(stateDirectory.resolve(FILE), JsonCodec.write(this));
    }

    public List<String> of(String role) {
        return passwords.getOrDefault(role, List.of());
    }

    @Override
    public String toString() {
        return "passwords of rotation " + rotation;
    }
}

package io.pgbaton.contracts.request;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An operator's options for a clone. A null option falls back to the node's agent.conf. `verify` checks the copy
/// against its manifest before it is moved into place. `tool` selects the source of the data. `replace`
/// reinitializes a standby: its server is stopped, and the complete copy replaces its data.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CloneOptions(
        @Nullable Boolean fastCheckpoint,
        @Nullable Boolean verify,
        @Nullable ExternalFiles externalFiles,
        @Nullable Tool tool,
        @Nullable Boolean replace) {

    public static final CloneOptions NONE = new CloneOptions(null, null, null, null);

    @JsonCreator
    public CloneOptions {}

    public CloneOptions(
            @Nullable Boolean fastCheckpoint,
            @Nullable Boolean verify,
            @Nullable ExternalFiles externalFiles,
            @Nullable Tool tool) {
        this(fastCheckpoint, verify, externalFiles, tool, null);
    }

    public CloneOptions(
            @Nullable Boolean fastCheckpoint, @Nullable Boolean verify, @Nullable ExternalFiles externalFiles) {
        this(fastCheckpoint, verify, externalFiles, null);
    }

    /// The tool that fills the data directory, either from a running server or from a backup.
    public enum Tool {
        PG_BASEBACKUP,
        PGBACKREST,
        BARMAN,
        /// The node's `clone_command`.
        COMMAND;

        /// Returns the program name, which the CLI also uses.
        public String program() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Where to put configuration files that are outside the source's data directory: at the same path, or in the
    /// data directory.
    public enum ExternalFiles {
        SAMEPATH,
        PGDATA
    }

    /// Returns a copy with a different tool.
    public CloneOptions by(Tool other) {
        return new CloneOptions(fastCheckpoint, verify, externalFiles, other, replace);
    }

    /// Returns a copy that does or does not replace existing data.
    public CloneOptions replacing(boolean existingData) {
        return new CloneOptions(fastCheckpoint, verify, externalFiles, tool, existingData ? true : null);
    }

    /// Whether `options` request a reinitialization.
    public static boolean replacesData(@Nullable CloneOptions options) {
        return options != null && Boolean.TRUE.equals(options.replace());
    }

    /// Whether no option is set.
    public boolean areNone() {
        return equals(NONE);
    }
}

package io.pgbaton.agent.state;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Objects;

/// Describes I/O errors for operators. The JDK's message for a denied access is only the file name.
public final class FileErrors {
    private FileErrors() {}

    public static String describe(Exception error) {
        return switch (error) {
            case UncheckedIOException unchecked -> describe(Objects.requireNonNull(unchecked.getCause()));
            case AccessDeniedException _ ->
                error.getMessage() + ": permission denied (the file and its directory must belong to user "
                        + System.getProperty("user.name") + ")";
            case FileSystemException other
            when other.getReason() == null ->
                other.getClass().getSimpleName().replace("Exception", "") + ": " + other.getMessage();
            default -> String.valueOf(error.getMessage());
        };
    }
}

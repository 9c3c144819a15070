package io.pgbaton.credentials;

/// An error in certificate or key files. The message is one line, suggests a fix and never contains a key.
public final class CredentialsException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CredentialsException(String message) {
        super(message);
    }
}

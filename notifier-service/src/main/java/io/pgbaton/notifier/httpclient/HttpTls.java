package io.pgbaton.notifier.httpclient;

/// The TLS settings of one receiver as PEM text, each empty if unset. `trusted` replaces the JVM's trust store.
/// `certificate` and `key` are the client credentials.
public record HttpTls(String trusted, String certificate, String key) {

    public static final HttpTls DEFAULT = new HttpTls("", "", "");

    @Override
    public String toString() {
        return equals(DEFAULT) ? "default TLS" : "custom TLS";
    }
}

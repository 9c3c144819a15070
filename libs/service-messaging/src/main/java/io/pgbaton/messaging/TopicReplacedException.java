package io.pgbaton.messaging;

/// Ends a channel whose topic has a different ID than when the channel was opened. The channel then reopens.
public final class TopicReplacedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public TopicReplacedException(String topic) {
        super("topic " + topic + " was replaced");
    }
}

package io.pgbaton.notifier.config.section;

/// Defines a key of the subscriptions file for validation, the JSON Schema and the documentation.
public record KnownKey(String name, Form form, String meaning) {

    public enum Form {
        TEXT,
        /// A string or a list of strings.
        TEXTS,
        NUMBER,
        YES_NO,
        /// A mapping from names to strings.
        MAP,
        /// Any YAML value.
        TREE
    }

    public static KnownKey text(String name, String meaning) {
        return new KnownKey(name, Form.TEXT, meaning);
    }

    public static KnownKey texts(String name, String meaning) {
        return new KnownKey(name, Form.TEXTS, meaning);
    }

    public static KnownKey map(String name, String meaning) {
        return new KnownKey(name, Form.MAP, meaning);
    }
}

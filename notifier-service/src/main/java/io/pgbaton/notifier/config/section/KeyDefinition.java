package io.pgbaton.notifier.config.section;

/// Defines a key of the subscriptions file for validation, the JSON Schema and the documentation.
public record KeyDefinition(String name, ValueType form, String description) {

    public enum ValueType {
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

    public static KeyDefinition text(String name, String description) {
        return new KeyDefinition(name, ValueType.TEXT, description);
    }

    public static KeyDefinition texts(String name, String description) {
        return new KeyDefinition(name, ValueType.TEXTS, description);
    }

    public static KeyDefinition map(String name, String description) {
        return new KeyDefinition(name, ValueType.MAP, description);
    }
}

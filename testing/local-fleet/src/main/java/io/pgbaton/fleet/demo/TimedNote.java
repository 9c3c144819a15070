package io.pgbaton.fleet.demo;

/// A timeline entry, in milliseconds since the failure started. `who` is a node, an event type or the client.
public record TimedNote(long millis, String who, String text) {}

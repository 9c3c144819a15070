package io.pgbaton.notifier.incidentlog;

import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentRules;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The incidents in one instance's memory: the latest one for each key, and those with unsaved changes. Not
/// thread-safe.
final class IncidentCache {

    private static final int MAX_SIZE = 10_000;

    /// By incident ID. Several can have the same key, if one was resolved and the next one opened.
    private final Map<String, Incident> unsaved = new HashMap<>();

    private final Map<IncidentKey, Incident> latest = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<IncidentKey, Incident> eldest) {
            return size() > MAX_SIZE && !unsaved.containsKey(eldest.getValue().id());
        }
    };

    Optional<Incident> latest(IncidentKey key) {
        return Optional.ofNullable(latest.get(key));
    }

    Collection<Incident> allLatest() {
        return latest.values();
    }

    /// Returns the incident to which an event was applied, or the latest one for a new event. `stored` adds the
    /// table's incidents that may contain the event. Instances order their deliveries by incident, so an event that
    /// is read again must not move to a later one.
    Optional<Incident> at(IncidentKey key, EventPosition position, List<Incident> stored) {
        Incident last = latest.get(key);
        if (last == null || !IncidentRules.isAlreadyApplied(position, last)) {
            return Optional.ofNullable(last);
        }
        return Stream.of(List.of(last), unsaved.values(), stored)
                .flatMap(Collection::stream)
                .filter(incident -> incident.key().equals(key) && IncidentRules.isAlreadyApplied(position, incident))
                .min(Comparator.comparingLong(
                        incident -> incident.timeline().lastPosition().offset()));
    }

    /// Adds an incident from the table, unless its key has unsaved changes.
    void putStored(Incident stored) {
        latest.merge(stored.key(), stored, (cached, _) -> unsaved.containsKey(cached.id()) ? cached : stored);
    }

    void putChanged(Incident changed) {
        Incident previous = latest.get(changed.key());
        if (previous != null && unsaved.size() >= MAX_SIZE) {
            // Bounds the memory in a long outage. If the table has that incident, the next resolution also ends it.
            unsaved.remove(previous.id());
        }
        unsaved.put(changed.id(), changed);
        latest.put(changed.key(), changed);
    }

    Collection<Incident> unsaved() {
        return unsaved.values();
    }

    void markSaved() {
        unsaved.clear();
    }
}

package io.pgbaton.monitor.live;

import java.util.List;

/// Produces the new messages for one stream client on each tick. It is called by a single thread, and only after
/// the client has consumed the previous messages.
public interface StreamUpdates {

    /// One server-sent event. A reconnecting client sends the last `id` that it received. `id` may be empty.
    record Message(String name, String data, String id) {

        public Message(String name, String data) {
            this(name, data, "");
        }
    }

    List<Message> poll(FleetTick snapshot);
}

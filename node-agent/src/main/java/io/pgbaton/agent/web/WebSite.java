package io.pgbaton.agent.web;

import java.io.IOException;

/// Handles the requests of one [Listener].
public interface WebSite {

    /// Whether handling the request may block on a disk, a lock or another host. If so, it runs on its own thread.
    boolean waits(WebRequest request);

    /// Handles a request. An exception results in status 500.
    WebAnswer answer(WebRequest request) throws IOException;
}

package io.pgbaton.agent.http;

import java.io.IOException;

/// Handles the requests of one [HttpListener].
public interface WebRoutes {

    /// Whether handling the request may block on a disk, a lock or another host. If so, it runs on its own thread.
    boolean mayBlock(WebRequest request);

    /// Handles a request. An exception results in status 500.
    WebResponse handle(WebRequest request) throws IOException;
}

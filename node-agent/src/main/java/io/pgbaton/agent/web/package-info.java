/// A small HTTP server for untrusted clients, with limits on connections, sizes and time.
@NullMarked
package io.pgbaton.agent.web;

import org.jspecify.annotations.NullMarked;

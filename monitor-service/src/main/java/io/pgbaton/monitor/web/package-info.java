/// The web UI: its pages, their template models, and the streams that keep them up to date.
@NullMarked
package io.pgbaton.monitor.web;

import org.jspecify.annotations.NullMarked;

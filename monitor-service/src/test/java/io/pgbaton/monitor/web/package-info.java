/// Tests of the web UI, most of them in a real browser with thousands of clusters.
@NullMarked
package io.pgbaton.monitor.web;

import org.jspecify.annotations.NullMarked;

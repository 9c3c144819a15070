/// Tests of the web UI's template models.
@NullMarked
package io.pgbaton.monitor.web.view;

import org.jspecify.annotations.NullMarked;

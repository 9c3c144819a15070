/// SQL access to the history database: tables with repmgr-compatible names, their partitions and their rollups.
@NullMarked
package io.pgbaton.monitor.history.table;

import org.jspecify.annotations.NullMarked;

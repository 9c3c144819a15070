/// The checks of `node check`, with output compatible with Nagios and Icinga.
@NullMarked
package io.pgbaton.cli.check;

import org.jspecify.annotations.NullMarked;

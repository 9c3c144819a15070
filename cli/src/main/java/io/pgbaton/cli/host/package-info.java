/// Access to this host's programs, files and systemd units, for the commands that set it up or inspect it.
@NullMarked
package io.pgbaton.cli.host;

import org.jspecify.annotations.NullMarked;

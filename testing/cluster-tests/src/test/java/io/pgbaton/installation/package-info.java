/// Tests that install pgbaton on clean Debian hosts.
@NullMarked
package io.pgbaton.installation;

import org.jspecify.annotations.NullMarked;

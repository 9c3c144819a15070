/// Clients for the fleet's services (HTTP) and servers (SQL), with the certificates and credentials that they need.
@NullMarked
package io.pgbaton.fleet.access;

import org.jspecify.annotations.NullMarked;

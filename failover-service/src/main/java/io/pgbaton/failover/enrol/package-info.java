/// Endpoints for node enrollment and credential renewal, served by the failover service that holds the CA.
@NullMarked
package io.pgbaton.failover.enrol;

import org.jspecify.annotations.NullMarked;

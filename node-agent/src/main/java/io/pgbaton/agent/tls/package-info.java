/// The agent's credentials and trust: fleet certificates, PostgreSQL client keys and the cluster secret.
@NullMarked
package io.pgbaton.agent.tls;

import org.jspecify.annotations.NullMarked;

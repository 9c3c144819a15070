/// Tests the fleet of docker-compose.yml in containers.
@NullMarked
package io.pgbaton.containers;

import org.jspecify.annotations.NullMarked;

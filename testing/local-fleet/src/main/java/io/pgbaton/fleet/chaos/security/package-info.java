/// The security scenarios of `./bench chaos`: forged and replayed Kafka records, a compromised node, and key
/// rotation.
@NullMarked
package io.pgbaton.fleet.chaos.security;

import org.jspecify.annotations.NullMarked;

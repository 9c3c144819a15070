/// The HTTP listener: its TLS configuration and the checks for insecure exposure.
@NullMarked
package io.pgbaton.service.listen;

import org.jspecify.annotations.NullMarked;

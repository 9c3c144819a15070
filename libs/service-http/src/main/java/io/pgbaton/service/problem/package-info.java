/// HTTP error responses in the problem details format (RFC 9457).
@NullMarked
package io.pgbaton.service.problem;

import org.jspecify.annotations.NullMarked;

/// The REST API: resources, query parameters, pagination, error responses and the OpenAPI description.
@NullMarked
package io.pgbaton.monitor.api;

import org.jspecify.annotations.NullMarked;

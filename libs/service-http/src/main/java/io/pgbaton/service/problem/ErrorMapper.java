package io.pgbaton.service.problem;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts an unexpected exception to a one-line problem response and logs the details.
@Provider
public class ErrorMapper implements ExceptionMapper<RuntimeException> {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorMapper.class);

    @Override
    public Response toResponse(RuntimeException exception) {
        if (exception instanceof WebApplicationException known) {
            return known.getResponse();
        }
        LOG.error("Failed to handle an HTTP request", exception);
        return Problem.of(500, "Internal server error. See the service log for details")
                .response();
    }
}

package io.pgbaton.monitor.api;

import io.pgbaton.service.problem.Problem;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;

/// Completes the OpenAPI document with the security schemes, the error responses and the operations that have no
/// JAX-RS resource.
public final class OpenApiFilter implements OASFilter {

    private static final String PROBLEM = "Problem";
    private static final List<String> ERRORS = List.of("400", "401", "403", "404", "503");
    private static final Map<String, String> TAGS = Map.of(
            "Fleet", "Current cluster status and findings",
            "History", "Events, samples and the audit log",
            "Failover", "Decisions and operator requests, proxied to the failover service",
            "Notifier", "Incidents, silences, subscriptions and deliveries, proxied to the notifier",
            "Login", "Web UI sessions. API clients send a bearer token with each request instead.");

    @Override
    public void filterOpenAPI(OpenAPI api) {
        Components components = api.getComponents() == null ? OASFactory.createComponents() : api.getComponents();
        api.components(components
                .addSchema(PROBLEM, problem())
                .addResponse(PROBLEM, problemResponse())
                .addSecurityScheme("token", bearer())
                .addSecurityScheme(
                        "session",
                        OASFactory.createSecurityScheme()
                                .type(SecurityScheme.Type.APIKEY)
                                .in(SecurityScheme.In.COOKIE)
                                .name("pgbaton_session")
                                .description("The token as a session cookie, set when a user logs in to the web UI")));
        api.servers(List.of(OASFactory.createServer().url("/").description("This monitor")));
        api.security(List.of(
                OASFactory.createSecurityRequirement().addScheme("token"),
                OASFactory.createSecurityRequirement().addScheme("session")));
        api.tags(TAGS.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(tag -> OASFactory.createTag().name(tag.getKey()).description(tag.getValue()))
                .toList());
        RoutedOperations.all().forEach(routed -> add(api, routed));
        api.getPaths()
                .getPathItems()
                .values()
                .forEach(path -> path.getOperations().values().forEach(OpenApiFilter::addErrors));
    }

    private static Schema problem() {
        return OASFactory.createSchema()
                .addType(Schema.SchemaType.OBJECT)
                .description("RFC 9457 problem details. `error` duplicates `detail` for older clients.")
                .addProperty("type", text())
                .addProperty("title", text())
                .addProperty("status", OASFactory.createSchema().addType(Schema.SchemaType.INTEGER))
                .addProperty("detail", text())
                .addProperty("error", text());
    }

    private static Schema text() {
        return OASFactory.createSchema().addType(Schema.SchemaType.STRING);
    }

    private static APIResponse problemResponse() {
        return OASFactory.createAPIResponse()
                .description("An error, with its cause and how to correct it")
                .content(content(Problem.MEDIA_TYPE, OASFactory.createSchema().ref(PROBLEM)));
    }

    private static Content content(String type, Schema schema) {
        MediaType body = OASFactory.createMediaType().schema(schema);
        return OASFactory.createContent().addMediaType(type, body);
    }

    private static SecurityScheme bearer() {
        return OASFactory.createSecurityScheme()
                .type(SecurityScheme.Type.HTTP)
                .scheme("bearer")
                .bearerFormat("JWT")
                .description(
                        "Create a token with `pgbaton token create`. A service that runs without credentials requires no token.");
    }

    private static void add(OpenAPI api, RoutedOperations.Operation routed) {
        PathItem path = api.getPaths().getPathItem(routed.path());
        if (path == null) {
            path = OASFactory.createPathItem();
            api.getPaths().addPathItem(routed.path(), path);
        }
        Operation operation = OASFactory.createOperation()
                .operationId(routed.meaning().id())
                .summary(routed.meaning().summary())
                .addTag(routed.meaning().tag())
                .responses(OASFactory.createAPIResponses()
                        .addAPIResponse(
                                "200",
                                OASFactory.createAPIResponse()
                                        .description("Success")
                                        .content(content("application/json", OASFactory.createSchema()))));
        routed.placeholders()
                .forEach(name -> operation.addParameter(
                        parameter(name, Parameter.In.PATH).required(true)));
        routed.queries().forEach(name -> operation.addParameter(parameter(name, Parameter.In.QUERY)));
        if (routed.method().equals("POST") || routed.method().equals("PUT")) {
            operation.requestBody(OASFactory.createRequestBody()
                    .required(true)
                    .content(content(
                            "application/json", OASFactory.createSchema().addType(Schema.SchemaType.OBJECT))));
        }
        path.setOperation(PathItem.HttpMethod.valueOf(routed.method()), operation);
    }

    private static Parameter parameter(String name, Parameter.In place) {
        return OASFactory.createParameter().name(name).in(place).schema(text());
    }

    private static void addErrors(Operation operation) {
        APIResponses responses = operation.getResponses();
        ERRORS.stream()
                .filter(status -> !responses.hasAPIResponse(status))
                .forEach(status -> responses.addAPIResponse(
                        status, OASFactory.createAPIResponse().ref(PROBLEM)));
    }
}

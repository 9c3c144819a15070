package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.live.VisibleFleet;
import io.pgbaton.service.login.CallerAuthenticator;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jboss.resteasy.reactive.RestResponse;

/// Serves the pages of the web UI. They load their data from the public REST API, and [LiveResource] keeps them up
/// to date.
@Path("/")
@Produces(MediaType.TEXT_HTML)
@Blocking
public class PagesResource {

    private final VisibleFleet fleet;
    private final Assets assets;
    private final CallerAuthenticator logins;
    private final FailoverParameters settings;

    PagesResource(VisibleFleet fleet, Assets assets, CallerAuthenticator logins, FailoverParameters settings) {
        this.fleet = fleet;
        this.assets = assets;
        this.logins = logins;
        this.settings = settings;
    }

    private PageUser visitor() {
        return PageUser.of(fleet.caller());
    }

    @GET
    @Path("login")
    @Operation(hidden = true)
    public TemplateInstance login() {
        return Templates.login(logins.hasProvider());
    }

    @GET
    @Operation(hidden = true)
    public TemplateInstance fleet() {
        return Templates.fleet(List.of(HealthBadge.values()), assets, visitor());
    }

    @GET
    @Path("clusters/{cluster}")
    @Operation(hidden = true)
    public RestResponse<TemplateInstance> cluster(@PathParam("cluster") String name) {
        return find(name)
                .map(now -> ClusterPage.of(now, settings, fleet.caller()))
                .map(page -> RestResponse.ok(Templates.cluster(page, assets, visitor())))
                .orElseGet(() -> RestResponse.status(
                        RestResponse.Status.NOT_FOUND,
                        Templates.missing("Cluster \"%s\" was not found.".formatted(name), assets, visitor())));
    }

    private Optional<ClusterSnapshot> find(String name) {
        try {
            return fleet.now(new ClusterId(name));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @GET
    @Path("events")
    @Operation(hidden = true)
    public TemplateInstance events() {
        return Templates.events(EventTypeOption.ALL, assets, visitor());
    }

    @GET
    @Path("findings")
    @Operation(hidden = true)
    public TemplateInstance findings() {
        return Templates.findings(Diagnosis.kinds(), assets, visitor());
    }

    @GET
    @Path("operations")
    @Operation(hidden = true)
    public TemplateInstance operations() {
        return Templates.operations(assets, visitor());
    }

    @GET
    @Path("notifications")
    @Operation(hidden = true)
    public TemplateInstance notifications() {
        return Templates.notifications(assets, visitor());
    }

    @GET
    @Path("docs/{section}/{page}")
    @Operation(hidden = true)
    public RestResponse<TemplateInstance> manual(@PathParam("section") String section, @PathParam("page") String page) {
        return ManualPages.html(section + "/" + page)
                .map(html -> RestResponse.ok(Templates.manual(html, assets, visitor())))
                .orElseGet(() -> RestResponse.status(
                        RestResponse.Status.NOT_FOUND,
                        Templates.missing("The manual has no such page.", assets, visitor())));
    }
}

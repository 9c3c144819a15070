package io.pgbaton.monitor.proxy;

/// The services whose routes the monitor proxies.
enum ProxiedService {
    FAILOVER(
            "failover service",
            "/api/v1/(clusters/[^/]+/(view|explanations|what-if|requests)|requests/[^/]+|ownership|parameters|hba|policies|operations(/.*)?)"),
    NOTIFIER("notifier", "/api/v1/(deliveries|incidents|silences|targets|subscriptions)(/.*)?");

    private final String title;
    private final String routes;

    ProxiedService(String title, String routes) {
        this.title = title;
        this.routes = routes;
    }

    String title() {
        return title;
    }

    /// Returns a regular expression that matches the service's paths.
    String routes() {
        return routes;
    }
}

package io.pgbaton.monitor.api;

import io.pgbaton.fleet.access.StubOidcProvider;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/// Configures the service to trust a [StubOidcProvider], which starts much faster than [Keycloak].
public final class FakeOidcProviderResource implements QuarkusTestResourceLifecycleManager {

    private @Nullable StubOidcProvider provider;

    @Override
    public Map<String, String> start() {
        provider = new StubOidcProvider();
        return provider.settings();
    }

    /// Returns a token for a user who has the same name as the group.
    static String token(String group, Duration validity) throws IOException {
        return StubOidcProvider.token(
                ConfigProvider.getConfig().getValue(StubOidcProvider.URL_SETTING, String.class), group, validity);
    }

    @Override
    public void stop() {
        if (provider != null) {
            provider.close();
        }
    }
}

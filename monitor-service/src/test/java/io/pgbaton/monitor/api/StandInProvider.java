package io.pgbaton.monitor.api;

import io.pgbaton.fleet.access.LoginProvider;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/// Configures the service to trust a [LoginProvider], which starts much faster than [Keycloak].
public final class StandInProvider implements QuarkusTestResourceLifecycleManager {

    private @Nullable LoginProvider provider;

    @Override
    public Map<String, String> start() {
        provider = new LoginProvider();
        return provider.settings();
    }

    /// Returns a token for a user who has the same name as the group.
    static String token(String group, Duration life) throws IOException {
        return LoginProvider.token(
                ConfigProvider.getConfig().getValue(LoginProvider.ADDRESS, String.class), group, life);
    }

    @Override
    public void stop() {
        if (provider != null) {
            provider.close();
        }
    }
}

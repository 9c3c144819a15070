package io.pgbaton.monitor.api;

import io.pgbaton.fleet.access.LoginProvider;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/// Has the service believe a [LoginProvider]. [Keycloak] is a real one, and takes minutes.
public final class StandInProvider implements QuarkusTestResourceLifecycleManager {

    private @Nullable LoginProvider provider;

    @Override
    public Map<String, String> start() {
        provider = new LoginProvider();
        return provider.settings();
    }

    /// Of somebody who is called as his group is.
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

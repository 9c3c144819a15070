package io.pgbaton.notifier.contract;

import io.pgbaton.notifier.receiver.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Builds and signs callbacks as external services do.
public final class CallbackFixtures {

    private CallbackFixtures() {}

    /// HMAC-SHA256 in hexadecimal.
    public static String hmac(Secret key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.bytes(), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns the form that Slack sends for a button click.
    public static String slackButtonClick(String action, String value) {
        String json = """
                {"type":"block_actions","user":{"id":"U1","username":"alice","name":"alice","team_id":"T1"},
                "actions":[{"type":"button","action_id":"%s","block_id":"b","value":"%s","action_ts":"1.2"}]}
                """.formatted(action, value);
        return "payload=" + URLEncoder.encode(json, StandardCharsets.UTF_8);
    }
}

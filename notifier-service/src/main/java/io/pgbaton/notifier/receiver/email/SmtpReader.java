package io.pgbaton.notifier.receiver.email;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.PemTrustStore;
import io.pgbaton.notifier.receiver.Secret;
import io.pgbaton.notifier.receiver.SmtpConfig;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses the `smtp` section.
public final class SmtpReader {

    public static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.text("host", "host name of the SMTP server"),
            new KeyDefinition("port", KeyDefinition.ValueType.NUMBER, "default 587; 465 with tls: implicit"),
            KeyDefinition.text("tls", "required (STARTTLS is mandatory; the default), optional, disabled or implicit"),
            KeyDefinition.text("user", "user name; omit user and password if the server needs no authentication"),
            KeyDefinition.text("password", "reference to the password, such as ${env:PGBATON_SMTP_PASSWORD}"),
            KeyDefinition.text("password-file", "file that contains the password; an alternative to password"),
            new KeyDefinition(
                    "oauth2", KeyDefinition.ValueType.TREE, "OAuth 2.0 client credentials; an alternative to password"),
            KeyDefinition.text("from", "sender address"),
            KeyDefinition.text("trust-file", "CA certificates (PEM) to trust instead of the JVM's trust store"));

    private static final String MICROSOFT_SCOPE = "https://outlook.office365.com/.default";

    public static final List<KeyDefinition> OAUTH_KEYS = HttpAddressReader.keysWith(
            KeyDefinition.text("token-url", "URL of the token endpoint"),
            KeyDefinition.text("client-id", "ID of the application"),
            KeyDefinition.text("client-secret", "reference to the secret of the application"),
            KeyDefinition.text("scope", "scope of the token (default " + MICROSOFT_SCOPE + ")"));

    private final SecretReader secrets;

    public SmtpReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    public Optional<SmtpConfig> read(ConfigNode smtp) throws InvalidSubscriptionsException {
        if (!smtp.isPresent()) {
            return Optional.empty();
        }
        smtp.allowOnly(KEYS);
        SmtpConfig.Tls tls = tls(smtp.at("tls"));
        int port = smtp.at("port").number(tls == SmtpConfig.Tls.IMPLICIT ? 465 : 587, 1, 65535);
        SmtpConfig.Server server =
                new SmtpConfig.Server(smtp.at("host").text(), port, tls, trusted(smtp.at("trust-file")));
        return Optional.of(new SmtpConfig(server, login(smtp), address(smtp.at("from"))));
    }

    /// Parses an email address, either bare or as `name <address>`.
    static String address(ConfigNode section) throws InvalidSubscriptionsException {
        String text = section.text();
        try {
            InternetAddress[] parsed = InternetAddress.parse(text, true);
            boolean hasHost = parsed.length == 1 && parsed[0].getAddress().indexOf('@') > 0;
            if (!hasHost) {
                throw section.invalid("\"" + text + "\" must be a single email address, such as dba@example.com");
            }
            return text;
        } catch (AddressException e) {
            throw section.invalid("\"" + text + "\" is not a valid email address, such as dba@example.com");
        }
    }

    private Optional<SmtpConfig.Login> login(ConfigNode smtp) throws InvalidSubscriptionsException {
        ConfigNode inline = smtp.at("password");
        ConfigNode file = smtp.at("password-file");
        if (inline.isPresent() && file.isPresent()) {
            throw smtp.invalid("password and password-file are mutually exclusive");
        }
        Optional<String> user = smtp.at("user").optionalText();
        boolean hasPassword = inline.isPresent() || file.isPresent();
        if (smtp.at("oauth2").isPresent()) {
            if (hasPassword) {
                throw smtp.invalid("oauth2 and password are mutually exclusive");
            }
            return Optional.of(oauthLogin(smtp.at("user").text(), smtp.at("oauth2")));
        }
        if (user.isPresent() != hasPassword) {
            throw smtp.invalid("user and password (or password-file) must be set together");
        }
        if (user.isEmpty()) {
            return Optional.empty();
        }
        String password = inline.isPresent()
                ? secrets.referenced(inline)
                : secrets.lines(file).getFirst();
        return Optional.of(new SmtpConfig.Login(user.get(), new Secret(password.getBytes(StandardCharsets.UTF_8))));
    }

    private SmtpConfig.Login oauthLogin(String user, ConfigNode oauth) throws InvalidSubscriptionsException {
        oauth.allowOnly(OAUTH_KEYS);
        SmtpConfig.OAuthClient client = new SmtpConfig.OAuthClient(
                new HttpAddressReader(secrets).read(oauth, oauth.at("token-url")),
                secrets.resolved(oauth.at("client-id")),
                oauth.at("scope").optionalText().orElse(MICROSOFT_SCOPE));
        return new SmtpConfig.Login(user, secrets.secret(oauth.at("client-secret")), Optional.of(client));
    }

    private String trusted(ConfigNode file) throws InvalidSubscriptionsException {
        if (!file.isPresent()) {
            return "";
        }
        String pem = secrets.content(file);
        try {
            PemTrustStore.socketFactory(pem);
            return pem;
        } catch (GeneralSecurityException e) {
            throw file.invalid("the file " + file.text() + " does not contain PEM certificates");
        }
    }

    private static SmtpConfig.Tls tls(ConfigNode section) throws InvalidSubscriptionsException {
        Optional<String> text = section.optionalText();
        if (text.isEmpty()) {
            return SmtpConfig.Tls.REQUIRED;
        }
        for (SmtpConfig.Tls tls : SmtpConfig.Tls.values()) {
            if (configValue(tls).equals(text.get().toLowerCase(Locale.ROOT))) {
                return tls;
            }
        }
        throw section.invalid("\"" + text.get() + "\" is not one of "
                + Arrays.stream(SmtpConfig.Tls.values())
                        .map(SmtpReader::configValue)
                        .collect(Collectors.joining(", ")));
    }

    private static String configValue(SmtpConfig.Tls tls) {
        return tls.name().toLowerCase(Locale.ROOT);
    }
}

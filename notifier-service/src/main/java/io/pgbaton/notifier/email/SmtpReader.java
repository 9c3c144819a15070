package io.pgbaton.notifier.email;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.PemAuthorities;
import io.pgbaton.notifier.endpoint.Secret;
import io.pgbaton.notifier.endpoint.Smtp;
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

    public static final List<KnownKey> KEYS = List.of(
            KnownKey.text("host", "host name of the SMTP server"),
            new KnownKey("port", KnownKey.Form.NUMBER, "default 587; 465 with tls: implicit"),
            KnownKey.text("tls", "required (STARTTLS is mandatory; the default), optional, disabled or implicit"),
            KnownKey.text("user", "user name; omit user and password if the server needs no authentication"),
            KnownKey.text("password", "reference to the password, such as ${env:PGBATON_SMTP_PASSWORD}"),
            KnownKey.text("password-file", "file that contains the password; an alternative to password"),
            KnownKey.text("from", "sender address"),
            KnownKey.text("trust-file", "CA certificates (PEM) to trust instead of the JVM's trust store"));

    private final SecretReader secrets;

    public SmtpReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    public Optional<Smtp> read(Section smtp) throws InvalidSubscriptions {
        if (!smtp.isThere()) {
            return Optional.empty();
        }
        smtp.allowOnly(KEYS);
        Smtp.Tls tls = tls(smtp.at("tls"));
        int port = smtp.at("port").number(tls == Smtp.Tls.IMPLICIT ? 465 : 587, 1, 65535);
        Smtp.Server server = new Smtp.Server(smtp.at("host").text(), port, tls, trusted(smtp.at("trust-file")));
        return Optional.of(new Smtp(server, login(smtp), address(smtp.at("from"))));
    }

    /// Parses an email address, either bare or as `name <address>`.
    static String address(Section section) throws InvalidSubscriptions {
        String text = section.text();
        try {
            InternetAddress[] parsed = InternetAddress.parse(text, true);
            boolean hasHost = parsed.length == 1 && parsed[0].getAddress().indexOf('@') > 0;
            if (!hasHost) {
                throw section.wrong("\"" + text + "\" must be a single email address, such as dba@example.com");
            }
            return text;
        } catch (AddressException e) {
            throw section.wrong("\"" + text + "\" is not a valid email address, such as dba@example.com");
        }
    }

    private Optional<Smtp.Login> login(Section smtp) throws InvalidSubscriptions {
        Section inline = smtp.at("password");
        Section file = smtp.at("password-file");
        if (inline.isThere() && file.isThere()) {
            throw smtp.wrong("password and password-file are mutually exclusive");
        }
        Optional<String> user = smtp.at("user").optionalText();
        boolean hasPassword = inline.isThere() || file.isThere();
        if (user.isPresent() != hasPassword) {
            throw smtp.wrong("user and password (or password-file) must be set together");
        }
        if (user.isEmpty()) {
            return Optional.empty();
        }
        String password = inline.isThere()
                ? secrets.referenced(inline)
                : secrets.lines(file).getFirst();
        return Optional.of(new Smtp.Login(user.get(), new Secret(password.getBytes(StandardCharsets.UTF_8))));
    }

    private String trusted(Section file) throws InvalidSubscriptions {
        if (!file.isThere()) {
            return "";
        }
        String pem = secrets.content(file);
        try {
            PemAuthorities.sockets(pem);
            return pem;
        } catch (GeneralSecurityException e) {
            throw file.wrong("the file " + file.text() + " does not contain PEM certificates");
        }
    }

    private static Smtp.Tls tls(Section section) throws InvalidSubscriptions {
        Optional<String> text = section.optionalText();
        if (text.isEmpty()) {
            return Smtp.Tls.REQUIRED;
        }
        for (Smtp.Tls tls : Smtp.Tls.values()) {
            if (word(tls).equals(text.get().toLowerCase(Locale.ROOT))) {
                return tls;
            }
        }
        throw section.wrong("\"" + text.get() + "\" is not one of "
                + Arrays.stream(Smtp.Tls.values()).map(SmtpReader::word).collect(Collectors.joining(", ")));
    }

    private static String word(Smtp.Tls tls) {
        return tls.name().toLowerCase(Locale.ROOT);
    }
}

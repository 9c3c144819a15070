package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import java.net.URI;
import java.util.Arrays;
import java.util.List;

/// The addresses of a service, tried in order. `option` is the command-line option that sets them.
public record ServiceAddresses(String service, String option, List<URI> all) {

    public ServiceAddresses {
        all = List.copyOf(all);
    }

    /// Reads a comma-separated list, `http://a:8742,http://b:8742`.
    public static ServiceAddresses parse(String service, String option, String list) {
        List<URI> addresses = Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .map(address -> parseOne(option, address))
                .toList();
        if (addresses.isEmpty()) {
            throw CommandFailed.badConfig(option + " is empty: specify an address such as http://127.0.0.1:8742");
        }
        return new ServiceAddresses(service, option, addresses);
    }

    private static URI parseOne(String option, String address) {
        try {
            URI uri = URI.create(address);
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getPort() != 0) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            throw badAddress(option, address);
        }
        throw badAddress(option, address);
    }

    private static CommandFailed badAddress(String option, String address) {
        return CommandFailed.badConfig(
                option + " \"" + address + "\" is not a valid URL: use http://host:port or https://host:port");
    }
}

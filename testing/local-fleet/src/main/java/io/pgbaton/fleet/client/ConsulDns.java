package io.pgbaton.fleet.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// Queries the DNS server of the Consul agent on the calling thread's host.
@SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI is the JDK's only DNS client that accepts a server
public final class ConsulDns {

    private ConsulDns() {}

    /// Returns the libpq address of every server that `name` resolves to. Throws if there is none.
    public static List<String> resolve(String name) throws NamingException {
        DirContext dns = new InitialDirContext(new Hashtable<>(Map.of(
                Context.INITIAL_CONTEXT_FACTORY,
                "com.sun.jndi.dns.DnsContextFactory",
                Context.PROVIDER_URL,
                "dns://127.0.0.1:8600")));
        try {
            List<String> addresses = new ArrayList<>();
            for (Object service : records(dns, name, "SRV")) {
                String[] fields = service.toString().split(" ", -1);
                addresses.add("host=" + records(dns, fields[3], "A").getFirst() + " port=" + fields[2]);
            }
            return addresses;
        } finally {
            dns.close();
        }
    }

    private static List<?> records(DirContext dns, String name, String type) throws NamingException {
        Attribute found = dns.getAttributes(name, new String[] {type}).get(type);
        if (found == null) {
            throw new NamingException(name + " has no " + type + " record");
        }
        return Collections.list(found.getAll());
    }
}

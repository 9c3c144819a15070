package io.pgbaton.notifier.httpclient;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;

/// Detects private addresses to prevent server-side request forgery. Otherwise a subscription could reach any
/// internal service that trusts the notifier's network.
public final class AddressGuard {

    /// The NAT64 prefix 64:ff9b::/96, which embeds an IPv4 address.
    private static final byte[] NAT64 = {0, 0x64, (byte) 0xFF, (byte) 0x9B, 0, 0, 0, 0, 0, 0, 0, 0};

    private AddressGuard() {}

    public static boolean isPrivate(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()
                || switch (address) {
                    case Inet4Address v4 -> isReserved(v4.getAddress());
                    case Inet6Address v6 -> !isPublic(v6.getAddress());
                    default -> true;
                };
    }

    /// Matches 0/8, 10/8, 127/8, 100.64/10 (shared), 169.254/16, 172.16/12, 192.0.0/24, 192.168/16, 198.18/15
    /// (benchmarking), and everything from 224/4 upward (multicast and reserved).
    private static boolean isReserved(byte[] v4) {
        int first = v4[0] & 0xFF;
        int second = v4[1] & 0xFF;
        return switch (first) {
            case 0, 10, 127 -> true;
            case 100 -> second >= 64 && second < 128;
            case 169 -> second == 254;
            case 172 -> second >= 16 && second < 32;
            case 192 -> second == 168 || (second == 0 && v4[2] == 0);
            case 198 -> second == 18 || second == 19;
            default -> first >= 224;
        };
    }

    /// Matches global unicast (2000::/3) except for the IPv4 transition ranges: 2001::/23 (Teredo and others) and
    /// 2002::/16 (6to4).
    private static boolean isPublic(byte[] v6) {
        if (Arrays.equals(v6, 0, NAT64.length, NAT64, 0, NAT64.length)) {
            return !isReserved(Arrays.copyOfRange(v6, NAT64.length, v6.length));
        }
        boolean global = (v6[0] & 0xE0) == 0x20;
        boolean special = v6[0] == 0x20 && (v6[1] == 0x02 || (v6[1] == 0x01 && (v6[2] & 0xFE) == 0));
        return global && !special;
    }
}

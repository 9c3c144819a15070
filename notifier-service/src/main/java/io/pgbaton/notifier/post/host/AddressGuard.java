package io.pgbaton.notifier.post.host;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;

/// Keeps a receiver from being pointed into the network the notifier stands in: what a subscription may name is
/// otherwise a way to reach every service that trusts its neighbours.
public final class AddressGuard {

    /// 64:ff9b::/96, by which hosts without IPv4 reach it.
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

    /// 0/8, 10/8, 127/8, shared 100.64/10, 169.254/16, 172.16/12, 192.0.0/24, 192.168/16, benchmarks 198.18/15, and
    /// from 224/4 on all that is no single host's.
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

    /// Global unicast is 2000::/3. In it stand ways back into IPv4: Teredo and others in 2001::/23, 6to4 in 2002::/16.
    private static boolean isPublic(byte[] v6) {
        if (Arrays.equals(v6, 0, NAT64.length, NAT64, 0, NAT64.length)) {
            return !isReserved(Arrays.copyOfRange(v6, NAT64.length, v6.length));
        }
        boolean global = (v6[0] & 0xE0) == 0x20;
        boolean special = v6[0] == 0x20 && (v6[1] == 0x02 || (v6[1] == 0x01 && (v6[2] & 0xFE) == 0));
        return global && !special;
    }
}

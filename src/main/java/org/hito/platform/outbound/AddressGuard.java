package org.hito.platform.outbound;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Keeps outgoing requests out of the server's own network, unless {@code hito.network.private-addresses} allows them. */
@Component
public class AddressGuard {

    private final boolean privateAllowed;

    public AddressGuard(@Value("${hito.network.private-addresses:false}") boolean privateAllowed) {
        this.privateAllowed = privateAllowed;
    }

    /** Resolves the host and checks all of its addresses. */
    public void check(String host) throws UnknownHostException, PrivateAddressException {
        for (InetAddress address : InetAddress.getAllByName(host)) {
            if (!privateAllowed && isPrivate(address)) {
                throw new PrivateAddressException(host);
            }
        }
    }

    static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        int first = bytes[0] & 0xff;
        int second = bytes[1] & 0xff;
        if (address instanceof Inet6Address) {
            // Unique local addresses, and those that embed an IPv4 address: IPv4-compatible, NAT64, 6to4 and Teredo.
            return isLocal(address)
                    || (first & 0xfe) == 0xfc
                    || first == 0
                    || first == 0x20 && second == 0x02
                    || first == 0x20 && second == 0x01 && bytes[2] == 0 && bytes[3] == 0;
        }
        return isLocal(address)
                || first == 0
                || first >= 240
                || first == 100 && second >= 64 && second < 128
                || first == 192 && second == 0 && bytes[2] == 0
                || first == 198 && (second == 18 || second == 19);
    }

    private static boolean isLocal(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress();
    }
}

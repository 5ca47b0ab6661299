package org.hito.platform.outbound;

import java.io.IOException;

/** The {@link AddressGuard} does not allow a connection to this host. */
public class PrivateAddressException extends IOException {

    private static final long serialVersionUID = 1L;

    PrivateAddressException(String host) {
        super(host + " has a private address");
    }
}

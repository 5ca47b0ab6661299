package org.hito.testing;

import org.hito.platform.outbound.AddressGuard;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * A test helper that allows or forbids outgoing requests to private network addresses
 * ({@code hito.network.private-addresses}). The Spring context is shared, so a test that allows them must forbid them
 * again.
 */
public final class PrivateAddresses {

    private PrivateAddresses() {}

    public static void allow(AddressGuard guard, boolean allowed) {
        ReflectionTestUtils.setField(guard, "privateAllowed", allowed);
    }
}

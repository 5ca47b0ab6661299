package org.hito.testing;

import org.hito.platform.network.AddressGuard;
import org.springframework.test.util.ReflectionTestUtils;

/** Switches {@code hito.network.private-addresses} in a shared context. A test that allows them must forbid them again. */
public final class PrivateAddresses {

    private PrivateAddresses() {}

    public static void allow(AddressGuard guard, boolean allowed) {
        ReflectionTestUtils.setField(guard, "privateAllowed", allowed);
    }
}

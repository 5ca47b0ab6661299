package org.hito.identity;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The method (password, passkey or identity provider) with which a signed-in user has just re-authenticated before a
 * sensitive action.
 *
 * @param provider its display name, or null for the other methods
 */
public record IdentityCheck(CheckMethod method, @Nullable String provider) implements Serializable {

    public static final IdentityCheck PASSWORD = new IdentityCheck(CheckMethod.PASSWORD, null);
    public static final IdentityCheck PASSKEY = new IdentityCheck(CheckMethod.PASSKEY, null);

    public enum CheckMethod {
        PASSWORD,
        PASSKEY,
        PROVIDER
    }
}

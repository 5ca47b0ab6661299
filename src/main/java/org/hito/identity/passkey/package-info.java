/** Passkeys as a second sign-in factor, built on Spring Security's WebAuthn support. */
@NullMarked
package org.hito.identity.passkey;

import org.jspecify.annotations.NullMarked;

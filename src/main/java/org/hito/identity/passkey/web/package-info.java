/** The pages for adding and removing passkeys, signing in with one, and resetting them after a device is lost. */
@NullMarked
package org.hito.identity.passkey.web;

import org.jspecify.annotations.NullMarked;

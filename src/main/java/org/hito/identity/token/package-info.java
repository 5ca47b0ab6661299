/** Creates and revokes API tokens and the secret addresses of calendar feeds. */
@NamedInterface("token")
@NullMarked
package org.hito.identity.token;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

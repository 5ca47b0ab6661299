/** Sign-in through OpenID Connect providers: maps external accounts to Hito users and grants roles by configured rules. */
@NamedInterface("provider")
@NullMarked
package org.hito.identity.provider;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

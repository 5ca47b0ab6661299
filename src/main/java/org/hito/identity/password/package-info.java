/** The commands that change and reset a password, and the mailed links that sign in without one. */
@NamedInterface("password")
@NullMarked
package org.hito.identity.password;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

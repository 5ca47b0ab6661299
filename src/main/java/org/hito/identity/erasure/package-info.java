/** Erases the data of a person, unless a legal hold forbids it. Modules that store people implement {@code ErasablePeople}. */
@NamedInterface("erasure")
@NullMarked
package org.hito.identity.erasure;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/** Reads people, and validates their names, roles and passwords. */
@NamedInterface("person")
@NullMarked
package org.hito.identity.person;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/** The registration of a new initiative: its form and the start of its lifecycle process. */
@NamedInterface("registration")
@NullMarked
package org.hito.creation.registration;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

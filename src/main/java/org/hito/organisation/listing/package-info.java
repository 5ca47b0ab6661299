/** Makes an initiative's participants follow the newest answers of the forms that list them. */
@NamedInterface("listing")
@NullMarked
package org.hito.organisation.listing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

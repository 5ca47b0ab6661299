/** Versions of a public page: prepared by the director, approved by another person, and public until replaced or withdrawn. */
@NamedInterface("version")
@NullMarked
package org.hito.publication.version;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

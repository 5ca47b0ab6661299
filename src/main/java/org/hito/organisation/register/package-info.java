/**
 * The organisations of the community, each registered once, and the part that they take in initiatives: place in the chain and
 * what they committed to.
 */
@NamedInterface("register")
@NullMarked
package org.hito.organisation.register;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

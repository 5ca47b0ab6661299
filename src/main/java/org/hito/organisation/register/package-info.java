/**
 * The community's directory of organisations, each registered once, and their participation in initiatives, with chain links
 * and commitments.
 */
@NamedInterface("register")
@NullMarked
package org.hito.organisation.register;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

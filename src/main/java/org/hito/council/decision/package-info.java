/**
 * The decision register: the decisions of bodies, made in session or in writing, with their review dates, and each member's
 * voting record. It reads rounds and never changes them.
 */
@NamedInterface("decision")
@NullMarked
package org.hito.council.decision;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

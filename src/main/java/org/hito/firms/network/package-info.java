/** Manages networks: groups of firms that cooperate for one purpose under their own rules. */
@NamedInterface("network")
@NullMarked
package org.hito.firms.network;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

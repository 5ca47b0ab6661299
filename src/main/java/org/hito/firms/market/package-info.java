/**
 * Export readiness (Q25): each firm's stage in each foreign market, since when, and which of the initiative's activities
 * helped.
 */
@NamedInterface("market")
@NullMarked
package org.hito.firms.market;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/**
 * Export readiness (Q25): each firm's stage in each foreign market, since when, and which of the initiative's activities
 * helped.
 */
@NamedInterface("abroad")
@NullMarked
package org.hito.firms.abroad;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

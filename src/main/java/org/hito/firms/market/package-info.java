/**
 * Tracks the export readiness of firms: which stage each has reached in each foreign market, when, and which of the
 * initiative's activities helped.
 */
@NamedInterface("market")
@NullMarked
package org.hito.firms.market;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

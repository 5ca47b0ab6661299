/**
 * What auditors find: written, given to somebody until a day, answered, and closed by who wrote it. It changes nothing that it is
 * about. This module owns the model {@code audit-finding}.
 */
@NamedInterface("finding")
@NullMarked
package org.hito.assurance.finding;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

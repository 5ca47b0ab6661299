/** Retries, reassigns and skips the steps that have an incident. */
@NamedInterface("incident")
@NullMarked
package org.hito.workflow.incident;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

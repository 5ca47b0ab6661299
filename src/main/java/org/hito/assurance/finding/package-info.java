/**
 * Audit findings. An auditor writes one and assigns it with a due date; the owner answers, and the author closes it. A
 * finding does not change the records that it concerns. This module owns the model {@code audit-finding}.
 */
@NullMarked
package org.hito.assurance.finding;

import org.jspecify.annotations.NullMarked;

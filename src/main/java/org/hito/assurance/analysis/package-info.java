/**
 * Read-only analysis of the community's records: step durations, red flags for auditors, and past versions of forms and
 * models.
 */
@NullMarked
package org.hito.assurance.analysis;

import org.jspecify.annotations.NullMarked;

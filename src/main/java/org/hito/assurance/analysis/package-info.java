/** How the work of the community went, read out of its records: how long steps took, and what an auditor looks into first. Nothing here changes them. */
@NullMarked
package org.hito.assurance.analysis;

import org.jspecify.annotations.NullMarked;

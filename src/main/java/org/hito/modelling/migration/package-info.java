/** Rehearses and runs the migration of one initiative, or of all initiatives on a release. */
@NullMarked
package org.hito.modelling.migration;

import org.jspecify.annotations.NullMarked;

/** Describes in words what a release changes, and replays past decisions with its decision tables. */
@NullMarked
package org.hito.modelling.comparison;

import org.jspecify.annotations.NullMarked;

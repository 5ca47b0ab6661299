/**
 * Describes in plain language what a model release (a version of the chamber's processes and forms) changes, and
 * replays past decisions with its decision tables.
 */
@NullMarked
package org.hito.modelling.comparison;

import org.jspecify.annotations.NullMarked;

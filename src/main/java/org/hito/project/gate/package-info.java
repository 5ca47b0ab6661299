/**
 * Gates are the reviews that end each stage of a project and decide whether it continues. This package routes the
 * project to the person or council that decides, records the decision and applies its effects.
 */
@NullMarked
package org.hito.project.gate;

import org.jspecify.annotations.NullMarked;

/**
 * Gates decide whether a project continues. This package routes the project to its decider, records the decision and applies
 * its effects.
 */
@NullMarked
package org.hito.project.gate;

import org.jspecify.annotations.NullMarked;

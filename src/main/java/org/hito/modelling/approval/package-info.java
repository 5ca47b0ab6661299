/** The promoter council's vote on a model release: a new version of the chamber's processes and forms. */
@NullMarked
package org.hito.modelling.approval;

import org.jspecify.annotations.NullMarked;

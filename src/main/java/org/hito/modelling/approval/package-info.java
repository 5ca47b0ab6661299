/** The promoter council's vote on a release. */
@NullMarked
package org.hito.modelling.approval;

import org.jspecify.annotations.NullMarked;

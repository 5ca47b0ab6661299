/** Lays out the questions of a phase with the team's answers and drafts, for work outside Hito. */
@NullMarked
package org.hito.creation.questionnaire;

import org.jspecify.annotations.NullMarked;

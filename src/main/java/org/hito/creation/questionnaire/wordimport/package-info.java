/** Reads a filled-in questionnaire back, and merges it into the team's drafts. */
@NullMarked
package org.hito.creation.questionnaire.wordimport;

import org.jspecify.annotations.NullMarked;

/**
 * The council's approval of milestones: submitting a dossier, applying the decision, answering remarks, and reopening a
 * milestone when a condition lapses.
 */
@NullMarked
package org.hito.creation.milestone;

import org.jspecify.annotations.NullMarked;

/** Questionnaires: their file format, their calculations and their storage. */
@NamedInterface
@NullMarked
package org.hito.assessment.questionnaire;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

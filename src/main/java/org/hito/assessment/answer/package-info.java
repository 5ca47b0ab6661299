/** The answers of one initiative to a questionnaire, their to-dos and their evidence folder. */
@NamedInterface
@NullMarked
package org.hito.assessment.answer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

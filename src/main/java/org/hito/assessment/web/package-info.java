/** The pages and the API of questionnaires and assessments. */
@NullMarked
package org.hito.assessment.web;

import org.jspecify.annotations.NullMarked;

/** The download of a phase's questions, for pages and the API. */
@NullMarked
package org.hito.creation.questionnaire.web;

import org.jspecify.annotations.NullMarked;

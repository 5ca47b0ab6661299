/**
 * Questions that members ask the director about a matter before they vote. Everyone who may read the matter's documents can
 * read the questions and answers.
 */
@NullMarked
package org.hito.council.question;

import org.jspecify.annotations.NullMarked;

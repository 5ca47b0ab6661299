/** Generates the text of minutes and of their annex from the data of a session and its rounds. */
@NullMarked
package org.hito.council.minutes.text;

import org.jspecify.annotations.NullMarked;

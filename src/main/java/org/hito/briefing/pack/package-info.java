/** The meeting pack: one PDF with the agenda, the briefs and the documents of a session. */
@NullMarked
package org.hito.briefing.pack;

import org.jspecify.annotations.NullMarked;

/** Lays out a matter's brief, its vote and a session's agenda as slides. */
@NullMarked
package org.hito.briefing.slides;

import org.jspecify.annotations.NullMarked;

/** The projector's page and the download of slides. */
@NullMarked
package org.hito.briefing.slides.web;

import org.jspecify.annotations.NullMarked;

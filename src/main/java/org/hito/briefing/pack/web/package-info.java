/** The download of a meeting pack and its progress page. */
@NullMarked
package org.hito.briefing.pack.web;

import org.jspecify.annotations.NullMarked;

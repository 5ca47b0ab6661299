/** The page for changing planned dates, and the JSON views of initiatives. */
@NullMarked
package org.hito.creation.phase.web;

import org.jspecify.annotations.NullMarked;

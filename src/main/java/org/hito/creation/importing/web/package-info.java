/** The page and REST endpoint for the earlier history of an imported initiative. */
@NullMarked
package org.hito.creation.importing.web;

import org.jspecify.annotations.NullMarked;

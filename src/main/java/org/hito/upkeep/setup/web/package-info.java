/** The page and the endpoint that list setup warnings. */
@NullMarked
package org.hito.upkeep.setup.web;

import org.jspecify.annotations.NullMarked;

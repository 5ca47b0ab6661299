/** The page and the REST endpoint for the readers of initiatives. */
@NullMarked
package org.hito.assurance.readers.web;

import org.jspecify.annotations.NullMarked;

/** The pages and REST endpoints for indicators and their results. */
@NullMarked
package org.hito.results.reading.web;

import org.jspecify.annotations.NullMarked;

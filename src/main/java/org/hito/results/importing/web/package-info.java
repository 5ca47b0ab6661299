/** The pages and the REST API of the measurement import. */
@NullMarked
package org.hito.results.importing.web;

import org.jspecify.annotations.NullMarked;

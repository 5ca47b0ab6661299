/** The pages and REST endpoints for consultations of advisory councils. */
@NullMarked
package org.hito.council.advisory.web;

import org.jspecify.annotations.NullMarked;

/** Integrity checks and warnings as pages and in the REST API. */
@NullMarked
package org.hito.assurance.integrity.web;

import org.jspecify.annotations.NullMarked;

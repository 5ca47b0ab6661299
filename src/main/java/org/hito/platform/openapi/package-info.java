/** Builds the OpenAPI document: its tags, standard errors and examples, and exact schemas. */
@NullMarked
package org.hito.platform.openapi;

import org.jspecify.annotations.NullMarked;

/** The pages and REST endpoints for an initiative's operating years. */
@NullMarked
package org.hito.operation.year.web;

import org.jspecify.annotations.NullMarked;

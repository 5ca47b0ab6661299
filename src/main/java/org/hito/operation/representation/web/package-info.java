/** The pages and REST endpoints for representations. */
@NullMarked
package org.hito.operation.representation.web;

import org.jspecify.annotations.NullMarked;

/** The page and REST endpoint for an initiative's backings. */
@NullMarked
package org.hito.operation.continuity.web;

import org.jspecify.annotations.NullMarked;

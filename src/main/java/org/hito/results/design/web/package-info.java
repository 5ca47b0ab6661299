/** The page and REST endpoints for the evaluation design. */
@NullMarked
package org.hito.results.design.web;

import org.jspecify.annotations.NullMarked;

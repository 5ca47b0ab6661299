/** The page and REST endpoint for the comparison of firms. */
@NullMarked
package org.hito.results.comparison.web;

import org.jspecify.annotations.NullMarked;

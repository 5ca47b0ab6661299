/** The page and REST endpoint for an initiative's founding progress. */
@NullMarked
package org.hito.operation.founding.web;

import org.jspecify.annotations.NullMarked;

/** The page and the API of the business base. */
@NullMarked
package org.hito.results.base.web;

import org.jspecify.annotations.NullMarked;

/** The pages and REST endpoints for conditions. */
@NullMarked
package org.hito.council.condition.web;

import org.jspecify.annotations.NullMarked;

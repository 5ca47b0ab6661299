/** The pages and REST endpoints for bodies, seats and voting rules. */
@NullMarked
package org.hito.council.body.web;

import org.jspecify.annotations.NullMarked;

/** The pages and REST endpoints for an initiative's director and team. */
@NullMarked
package org.hito.creation.direction.web;

import org.jspecify.annotations.NullMarked;

/** The pages and REST endpoints for working groups. */
@NullMarked
package org.hito.project.group.web;

import org.jspecify.annotations.NullMarked;

/** The pages and the REST endpoint for gate decisions. */
@NullMarked
package org.hito.project.decision.web;

import org.jspecify.annotations.NullMarked;

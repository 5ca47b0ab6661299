/** The pages and REST endpoints for findings. */
@NullMarked
package org.hito.assurance.finding.web;

import org.jspecify.annotations.NullMarked;

/** The board and the list of projects, and their shared summaries. */
@NullMarked
package org.hito.project.portfolio.web;

import org.jspecify.annotations.NullMarked;

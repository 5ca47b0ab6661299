/** The page and the REST endpoint for an initiative's story. */
@NullMarked
package org.hito.dashboard.story.web;

import org.jspecify.annotations.NullMarked;

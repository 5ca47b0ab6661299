/** The pages and the API of strategy revisions. */
@NullMarked
package org.hito.creation.revision.web;

import org.jspecify.annotations.NullMarked;

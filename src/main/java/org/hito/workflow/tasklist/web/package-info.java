/** The page and the API of pending work. */
@NullMarked
package org.hito.workflow.tasklist.web;

import org.jspecify.annotations.NullMarked;

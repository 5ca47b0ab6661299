/** The pages and the API of the chamber's groups. */
@NullMarked
package org.hito.workflow.group.web;

import org.jspecify.annotations.NullMarked;

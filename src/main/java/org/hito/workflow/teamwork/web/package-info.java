/** The pages and the API of to-dos and comments. */
@NullMarked
package org.hito.workflow.teamwork.web;

import org.jspecify.annotations.NullMarked;

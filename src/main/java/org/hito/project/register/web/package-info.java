/** The navigation links and the filters of the list of projects. */
@NullMarked
package org.hito.project.register.web;

import org.jspecify.annotations.NullMarked;

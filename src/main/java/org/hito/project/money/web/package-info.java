/** The REST API for project expenses. */
@NullMarked
package org.hito.project.money.web;

import org.jspecify.annotations.NullMarked;

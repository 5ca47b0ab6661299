/** The pages and REST API for model releases: versions of the chamber's processes and forms. */
@NullMarked
package org.hito.modelling.web;

import org.jspecify.annotations.NullMarked;

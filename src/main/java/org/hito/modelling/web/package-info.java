/** The pages and the API of releases. */
@NullMarked
package org.hito.modelling.web;

import org.jspecify.annotations.NullMarked;

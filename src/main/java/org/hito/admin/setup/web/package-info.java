/** The page and the endpoint that list setup warnings. */
@NullMarked
package org.hito.admin.setup.web;

import org.jspecify.annotations.NullMarked;

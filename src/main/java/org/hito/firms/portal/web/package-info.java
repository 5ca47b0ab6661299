/** The pages and the REST endpoint of a firm's own account. */
@NullMarked
package org.hito.firms.portal.web;

import org.jspecify.annotations.NullMarked;

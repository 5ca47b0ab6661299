/** The pages and REST endpoints of firms' needs. */
@NullMarked
package org.hito.firms.overview.web;

import org.jspecify.annotations.NullMarked;

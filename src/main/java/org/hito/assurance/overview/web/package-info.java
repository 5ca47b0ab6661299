/** The pages and REST endpoints of the auditor's lists. */
@NullMarked
package org.hito.assurance.overview.web;

import org.jspecify.annotations.NullMarked;

/** The pages, downloads and REST endpoints of the auditor's search and samples. */
@NullMarked
package org.hito.assurance.search.web;

import org.jspecify.annotations.NullMarked;

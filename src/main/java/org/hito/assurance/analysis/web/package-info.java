/** The pages, downloads and REST endpoints of the analysis. */
@NullMarked
package org.hito.assurance.analysis.web;

import org.jspecify.annotations.NullMarked;

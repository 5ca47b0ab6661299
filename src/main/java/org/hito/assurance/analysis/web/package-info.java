/** The analysis as pages, files and data. */
@NullMarked
package org.hito.assurance.analysis.web;

import org.jspecify.annotations.NullMarked;

/** Findings as pages and for programs. */
@NullMarked
package org.hito.assurance.finding.web;

import org.jspecify.annotations.NullMarked;

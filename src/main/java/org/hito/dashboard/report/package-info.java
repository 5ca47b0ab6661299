/** The report on several initiatives for a steering committee, as a PDF and as a workbook. */
@NullMarked
package org.hito.dashboard.report;

import org.jspecify.annotations.NullMarked;

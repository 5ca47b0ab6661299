/** The report on several initiatives for a steering committee: as a paper to read, and as a workbook to reckon with. */
@NullMarked
package org.hito.dashboard.report;

import org.jspecify.annotations.NullMarked;

/** The report on several initiatives, to download. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.report.web;

/** The pages and downloads of the report on several initiatives. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.report.web;

/** The pages and routes that upload and preview the workbook of an existing initiative. */
@NullMarked
package org.hito.onboarding.workbook.web;

import org.jspecify.annotations.NullMarked;

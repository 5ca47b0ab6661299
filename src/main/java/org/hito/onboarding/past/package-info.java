/**
 * Imports the workbook sheets with an existing initiative's historical data: projects, indicators, annual plans and
 * money.
 */
@NullMarked
package org.hito.onboarding.past;

import org.jspecify.annotations.NullMarked;

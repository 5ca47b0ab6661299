/** The sheets of a workbook that hold an initiative's past, and the code that records each of them. */
@NullMarked
package org.hito.onboarding.past;

import org.jspecify.annotations.NullMarked;

/** The brief of a decision: amounts, risks, advice, status and the changes since the previous submission. */
@NullMarked
package org.hito.briefing.brief;

import org.jspecify.annotations.NullMarked;

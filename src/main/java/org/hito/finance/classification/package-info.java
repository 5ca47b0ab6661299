/** Names the plan action of expenses that are already recorded. That changes no money. */
@NullMarked
package org.hito.finance.classification;

import org.jspecify.annotations.NullMarked;

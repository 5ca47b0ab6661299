/** The funding page and its API. */
@NullMarked
package org.hito.finance.totals.web;

import org.jspecify.annotations.NullMarked;

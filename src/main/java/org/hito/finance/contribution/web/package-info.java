/** The page and the API of a contribution. */
@NullMarked
package org.hito.finance.contribution.web;

import org.jspecify.annotations.NullMarked;

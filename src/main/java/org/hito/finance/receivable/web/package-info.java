/** The pages and the API of charges. */
@NullMarked
package org.hito.finance.receivable.web;

import org.jspecify.annotations.NullMarked;

/** The pages, the API and the template of the accounting import. */
@NullMarked
package org.hito.finance.accounting.web;

import org.jspecify.annotations.NullMarked;

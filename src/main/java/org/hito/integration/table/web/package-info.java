/** The pages and the API of live tables. */
@NullMarked
package org.hito.integration.table.web;

import org.jspecify.annotations.NullMarked;

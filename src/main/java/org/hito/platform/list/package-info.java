/**
 * The shared list of records: columns are declared once, and serve the page and its export. Start at {@link
 * org.hito.platform.list.Lists}; {@code templates/fragments/list.html} renders the result.
 */
@org.jspecify.annotations.NullMarked
package org.hito.platform.list;

/**
 * The shared list of records: columns are declared once, and serve the page and its export. Start at {@link
 * org.hito.platform.list.Lists}; {@code templates/fragments/list.html} renders the result.
 *
 * <p>The rows come from a collection for a short list, from a {@code SqlSource} for one that can grow, or from a {@code
 * PagedSource} for merged or computed rows with their own paging. Sorting a {@code PagedSource} by a column loads all its rows.
 *
 * <p>For an auditor, a page that declares its records ({@code PageContent}) also compares them with the audit log. With up to 500
 * audit entries in the initiative it reads all of them, and so notices a deleted record at once. With more, it reads only the
 * visible rows. A list identifies those by {@code records} or {@code ids}, or else by the id at the end of the title's link. A
 * page that draws its own list calls {@code VisibleRows.add}, or all its records are compared.
 */
@org.jspecify.annotations.NullMarked
package org.hito.platform.list;

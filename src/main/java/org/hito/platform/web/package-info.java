/**
 * The web infrastructure that all pages share: the layout, static assets, languages, light and dark themes, and the top bar.
 * Pages use it through {@code templates/layout.html} and {@code templates/fragments}; {@code src/docs/developing/pages.md}
 * shows how.
 */
@org.jspecify.annotations.NullMarked
package org.hito.platform.web;

/** What surrounds every page: the menu, the theme, static assets, badges and the rewriting of links. {@code src/docs/developing/pages.md} shows how pages use it. */
@NullMarked
package org.hito.platform.layout;

import org.jspecify.annotations.NullMarked;

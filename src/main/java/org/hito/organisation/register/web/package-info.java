/** What the directory's pages and endpoints share: the menu and the query parameters. */
@NullMarked
package org.hito.organisation.register.web;

import org.jspecify.annotations.NullMarked;

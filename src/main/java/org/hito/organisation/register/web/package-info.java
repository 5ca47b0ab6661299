/** What the pages and endpoints of the register share: the menu and the filter that is asked for. */
@NullMarked
package org.hito.organisation.register.web;

import org.jspecify.annotations.NullMarked;

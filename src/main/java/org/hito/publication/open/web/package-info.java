/** The public endpoints, which need no sign-in. */
@NullMarked
package org.hito.publication.open.web;

import org.jspecify.annotations.NullMarked;

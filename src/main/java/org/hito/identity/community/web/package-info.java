/** The page and the endpoints of the community. */
@NullMarked
package org.hito.identity.community.web;

import org.jspecify.annotations.NullMarked;

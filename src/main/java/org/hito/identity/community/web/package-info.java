/** The page and REST endpoints for the community's settings. */
@NullMarked
package org.hito.identity.community.web;

import org.jspecify.annotations.NullMarked;

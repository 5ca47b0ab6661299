/** The pages and REST endpoints of anchor firms. */
@NullMarked
package org.hito.firms.anchor.web;

import org.jspecify.annotations.NullMarked;

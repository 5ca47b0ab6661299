/** The pages and REST endpoints of commitments and their results. */
@NullMarked
package org.hito.firms.commitment.web;

import org.jspecify.annotations.NullMarked;

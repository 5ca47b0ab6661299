/** The pages and REST endpoints of firm events, their results and deals. */
@NullMarked
package org.hito.firms.deal.web;

import org.jspecify.annotations.NullMarked;

/** The visits and calls of an initiative's team to its firms. Only the team and auditors read them. */
@NullMarked
package org.hito.firms.interaction;

import org.jspecify.annotations.NullMarked;

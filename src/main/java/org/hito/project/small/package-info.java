/** The short path of a small project: its proposal, a change of its amount and its closing. */
@NullMarked
package org.hito.project.small;

import org.jspecify.annotations.NullMarked;

/** Commitments and what became of them, for people and programs. */
@NullMarked
package org.hito.firms.commitment.web;

import org.jspecify.annotations.NullMarked;

/** Encounters and what came of them, for people and programs. */
@NullMarked
package org.hito.firms.deal.web;

import org.jspecify.annotations.NullMarked;

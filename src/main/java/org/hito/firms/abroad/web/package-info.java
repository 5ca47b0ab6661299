/** Firms by market abroad, for people and programs. */
@NullMarked
package org.hito.firms.abroad.web;

import org.jspecify.annotations.NullMarked;

/** The list at the door of an encounter, for phones and programs. */
@NullMarked
package org.hito.firms.encounter.web;

import org.jspecify.annotations.NullMarked;

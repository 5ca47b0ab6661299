/** The check-in page and the guest list endpoint of a firm event. */
@NullMarked
package org.hito.firms.encounter.web;

import org.jspecify.annotations.NullMarked;

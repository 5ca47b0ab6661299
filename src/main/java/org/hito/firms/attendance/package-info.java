/** Imports who attended an event from a spreadsheet, such as the export of a registration form. */
@NullMarked
package org.hito.firms.attendance;

import org.jspecify.annotations.NullMarked;

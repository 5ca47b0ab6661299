/**
 * Reads pasted cells or an uploaded spreadsheet into the rows of a form's list. It completes existing rows, adds new ones, and
 * reports everything that it did not take. It stores nothing.
 */
@NamedInterface("paste")
@NullMarked
package org.hito.workflow.paste;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

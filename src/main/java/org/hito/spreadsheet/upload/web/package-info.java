/** The pages that all importers share. */
@NullMarked
package org.hito.spreadsheet.upload.web;

import org.jspecify.annotations.NullMarked;

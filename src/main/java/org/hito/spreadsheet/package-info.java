/** Reads spreadsheets and runs the upload flow that all importers share. */
@ApplicationModule(allowedDependencies = {"command", "form :: typed", "platform"})
@Tables(owned = "spreadsheet_*")
@NullMarked
package org.hito.spreadsheet;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

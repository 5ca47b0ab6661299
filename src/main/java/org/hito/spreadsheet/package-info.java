/** Reads spreadsheets and runs the upload flow that all importers share. */
@ApplicationModule(allowedDependencies = {"audit", "audit :: *", "command", "form", "form :: *", "platform"})
@NullMarked
package org.hito.spreadsheet;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;

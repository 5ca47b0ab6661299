/** The flow of every importer: stored uploads, remembered layouts and progress. */
@NamedInterface("upload")
@NullMarked
package org.hito.spreadsheet.upload;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/** Imports measurements from spreadsheets and pasted text. */
@NamedInterface("importing")
@NullMarked
package org.hito.results.importing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

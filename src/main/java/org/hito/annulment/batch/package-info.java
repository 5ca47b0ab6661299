/** Remembers what each import stored, and annuls an import as a whole. {@link org.hito.annulment.batch.ImportBatches} is the entry point. */
@NamedInterface("batch")
@NullMarked
package org.hito.annulment.batch;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

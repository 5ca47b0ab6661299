/** Arranges a dossier as a document, for its page and its PDF. Its stored content and its JSON keep the order of the work. */
@NullMarked
package org.hito.creation.dossier.layout;

import org.jspecify.annotations.NullMarked;

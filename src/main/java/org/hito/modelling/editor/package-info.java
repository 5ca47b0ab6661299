/** Edits the files of a draft: guided forms for common changes, the bpmn.io editors, and previews. */
@NullMarked
package org.hito.modelling.editor;

import org.jspecify.annotations.NullMarked;

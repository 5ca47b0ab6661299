/**
 * The editor for the processes, forms and decision tables of a draft model release: forms for common changes, the
 * bpmn.io editors, and previews.
 */
@NullMarked
package org.hito.modelling.editor;

import org.jspecify.annotations.NullMarked;

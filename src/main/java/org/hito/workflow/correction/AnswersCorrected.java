package org.hito.workflow.correction;

import org.hito.form.FormSchema;
import org.hito.workflow.task.FormEntry;
import tools.jackson.databind.node.ObjectNode;

/**
 * Somebody gives other answers to a finished form. Told before anything follows from them, so that what followed from those before
 * can be brought over.
 */
public record AnswersCorrected(FormEntry before, FormSchema schema, ObjectNode after, String grounds) {}

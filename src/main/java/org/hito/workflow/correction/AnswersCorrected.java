package org.hito.workflow.correction;

import org.hito.form.FormSchema;
import org.hito.workflow.task.FormEntry;
import tools.jackson.databind.node.ObjectNode;

/**
 * Published when a user corrects a submitted form. It precedes the effects of the new answers, so that listeners can carry
 * over the effects of the old ones.
 */
public record AnswersCorrected(FormEntry before, FormSchema schema, ObjectNode after, String grounds) {}

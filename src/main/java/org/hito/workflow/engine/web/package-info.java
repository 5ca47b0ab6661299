/** Serves deployed models as BPMN XML, with labels in the user's language. */
@org.jspecify.annotations.NullMarked
package org.hito.workflow.engine.web;

/** The REST endpoints and pages for tasks. */
@org.jspecify.annotations.NullMarked
package org.hito.workflow.task.web;

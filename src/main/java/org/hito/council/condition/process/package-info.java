/** The delegates, form handlers and beans that the {@code condition-follow-up} process calls. They contain no business rules. */
@org.jspecify.annotations.NullMarked
package org.hito.council.condition.process;

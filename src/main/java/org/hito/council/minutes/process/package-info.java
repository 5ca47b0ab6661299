/**
 * The form handler and task assignment of the {@code agreed-task} process, which follows up action items. They contain no
 * business rules.
 */
@org.jspecify.annotations.NullMarked
package org.hito.council.minutes.process;

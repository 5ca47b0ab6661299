/** The handler of the form that {@code agreed-task} asks, and whose its task is. They translate and hold no rule. */
@org.jspecify.annotations.NullMarked
package org.hito.council.minutes.process;

/** The form handlers and task assignment of the {@code council-session} process. They contain no business rules. */
@org.jspecify.annotations.NullMarked
package org.hito.council.session.process;

/** The delegate, form handlers and task scope of {@code firm-enrolment}. They contain no business rules. */
@org.jspecify.annotations.NullMarked
package org.hito.organisation.enrolment.process;

/** The delegates, form handler and bean of {@code advisory-opinion}. They contain no business rules. */
@org.jspecify.annotations.NullMarked
package org.hito.council.advisory.process;

/**
 * The enrolment of firms in an initiative: proposal, the region's eligibility rules, the director's decision, and the
 * primary identity of a firm that is in two (Q33, Q38). This package owns the model {@code firm-enrolment} and its table.
 */
@NamedInterface("enrolment")
@NullMarked
package org.hito.organisation.enrolment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

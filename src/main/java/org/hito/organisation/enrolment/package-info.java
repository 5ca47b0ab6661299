/**
 * The enrolment of firms in an initiative: the proposal, the region's eligibility rules, the director's decision, and
 * the choice of a primary initiative by a firm that joins two. This package owns the process model
 * {@code firm-enrolment} and its table.
 */
@NamedInterface("enrolment")
@NullMarked
package org.hito.organisation.enrolment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;

/** The pages and REST endpoints for proposing firms and listing enrolments. */
@org.jspecify.annotations.NullMarked
package org.hito.organisation.enrolment.web;

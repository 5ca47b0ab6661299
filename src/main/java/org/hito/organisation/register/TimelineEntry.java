package org.hito.organisation.register;

/**
 * One entry of a firm's timeline.
 *
 * @param label what kind of record it is, in the reader's language
 */
public record TimelineEntry(TimelineKind kind, String label, OrganisationProfileSource.Line line) {}

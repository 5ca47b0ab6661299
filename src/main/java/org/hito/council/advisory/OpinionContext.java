package org.hito.council.advisory;

/** The subject of commands on a consultation: the consultation, and the current user's relation to it. */
public record OpinionContext(OpinionRequest request, ConsultationViewer reader) {}

package org.hito.council.advisory;

/**
 * The data that a command on a consultation of an advisory council works with: the consultation, and the facts that
 * decide the current user's permissions.
 */
public record OpinionContext(OpinionRequest request, ConsultationViewer reader) {}

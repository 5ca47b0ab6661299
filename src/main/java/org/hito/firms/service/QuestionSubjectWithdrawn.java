package org.hito.firms.service;

import java.util.UUID;

/**
 * Published before a firm's need or charge is annulled or reassigned to another firm, so that its present firm is no longer asked
 * about it.
 */
public record QuestionSubjectWithdrawn(UUID subject) {}

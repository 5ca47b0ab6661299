package org.hito.workflow.teamwork;

import java.util.Set;
import java.util.UUID;

/**
 * Published when a team member assigns a to-do to colleagues, completes a to-do that they created, or mentions them in a
 * comment.
 *
 * @param event the texts are {@code notice.<event>} and {@code notification.<event>.*}
 */
public record ColleaguesAddressed(
        String event, UUID initiative, Set<UUID> recipients, String sender, String title, String path) {}

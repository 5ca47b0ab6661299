package org.hito.workflow.teamwork;

import java.util.Set;
import java.util.UUID;

/**
 * Published when a team member gives colleagues a to-do, completes theirs or mentions them.
 *
 * @param event the texts are {@code notice.<event>} and {@code notification.<event>.*}
 */
public record ColleaguesAddressed(
        String event, UUID initiative, Set<UUID> recipients, String sender, String title, String path) {}

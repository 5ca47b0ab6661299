package org.hito.workflow.teamwork;

import java.util.Set;
import java.util.UUID;

/**
 * Published when members of an initiative's team are to be notified: they were assigned a to-do, a to-do that they
 * created was completed, a comment mentions them, or someone joined or left the team.
 *
 * @param event the name in the message keys {@code notice.<event>} and {@code notification.<event>.*}
 */
public record ColleaguesAddressed(
        String event, UUID initiative, Set<UUID> recipients, String sender, String title, String path) {}

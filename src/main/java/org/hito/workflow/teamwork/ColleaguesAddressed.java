package org.hito.workflow.teamwork;

import java.util.Set;
import java.util.UUID;

/**
 * A team member has given colleagues a to-do, completed theirs or mentioned them.
 *
 * @param event the texts are {@code notice.<event>} and {@code notification.<event>.*}
 */
public record ColleaguesAddressed(
        String event, UUID initiative, Set<UUID> recipients, String sender, String title, String path) {}

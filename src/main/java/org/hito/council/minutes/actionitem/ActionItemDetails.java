package org.hito.council.minutes.actionitem;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The text, assignee and due date of an action item.
 *
 * @param person the assignee, or null if they have no account
 * @param name the name of an assignee without an account, or null
 */
public record ActionItemDetails(
        String text, @Nullable UUID person, @Nullable String name, LocalDate until) {}

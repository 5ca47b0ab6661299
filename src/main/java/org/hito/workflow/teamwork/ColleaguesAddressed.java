package org.hito.workflow.teamwork;

import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Published when members of an initiative's team are to be notified: they were assigned a to-do, a to-do that they
 * created was completed, a comment mentions them, someone joined or left the team, or their request has changed or ended.
 *
 * @param event the name in the message keys {@code notice.<event>} and {@code notification.<event>.*}
 * @param title in the language that is current when it is called, like {@code asked}
 * @param asked what a request asks for; otherwise empty
 * @param remarks the conditions and reasons of a request's outcome; otherwise empty
 */
public record ColleaguesAddressed(
        String event,
        UUID initiative,
        Set<UUID> recipients,
        String sender,
        Supplier<String> title,
        String path,
        Supplier<String> asked,
        Supplier<String> remarks) {

    public ColleaguesAddressed(
            String event,
            UUID initiative,
            Set<UUID> recipients,
            String sender,
            Supplier<String> title,
            String path,
            Supplier<String> asked) {
        this(event, initiative, recipients, sender, title, path, asked, () -> "");
    }
}

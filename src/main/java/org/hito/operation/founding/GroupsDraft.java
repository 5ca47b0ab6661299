package org.hito.operation.founding;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Proposes the working groups that an initiative planned during its creation and has not formed yet. Each has the
 * director as its first member.
 */
@Component
public class GroupsDraft {

    public record Proposed(String theme, String purpose, UUID member) {}

    private final FoundingProgress progress;
    private final Initiatives initiatives;
    private final MessageSource messages;

    GroupsDraft(FoundingProgress progress, Initiatives initiatives, MessageSource messages) {
        this.progress = progress;
        this.initiatives = initiatives;
        this.messages = messages;
    }

    public List<Proposed> of(UUID initiative) {
        UUID director = initiatives.get(initiative).director();
        return progress.unformedGroups(initiative).stream()
                .map(it -> new Proposed(it.theme(), purpose(it), director))
                .toList();
    }

    private String purpose(Design.Group group) {
        return messages.getMessage(
                group.members().isBlank() ? "founding.purpose" : "founding.purpose-with",
                new Object[] {group.theme(), group.members()},
                LocaleContextHolder.getLocale());
    }
}

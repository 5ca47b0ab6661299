package org.hito.operation.founding;

import java.util.List;
import java.util.UUID;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Proposes the working groups that an initiative planned during its creation and has not formed yet. */
@Component
public class GroupsDraft {

    public record Proposed(String theme, String purpose) {}

    private final FoundingProgress progress;
    private final MessageSource messages;

    GroupsDraft(FoundingProgress progress, MessageSource messages) {
        this.progress = progress;
        this.messages = messages;
    }

    public List<Proposed> of(UUID initiative) {
        return progress.unformedGroups(initiative).stream()
                .map(it -> new Proposed(it.theme(), purpose(it)))
                .toList();
    }

    private String purpose(Design.Group group) {
        return messages.getMessage(
                group.members().isBlank() ? "founding.purpose" : "founding.purpose-with",
                new Object[] {group.theme(), group.members()},
                LocaleContextHolder.getLocale());
    }
}

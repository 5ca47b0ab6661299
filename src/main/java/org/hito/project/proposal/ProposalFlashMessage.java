package org.hito.project.proposal;

import java.util.Set;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the flash message that confirms a project proposal and names who decides on it. */
@Component
public class ProposalFlashMessage {

    private final GateDeciders deciders;
    private final People people;
    private final CurrentUser currentUser;
    private final MessageSource texts;

    ProposalFlashMessage(GateDeciders deciders, People people, CurrentUser currentUser, MessageSource texts) {
        this.deciders = deciders;
        this.people = people;
        this.currentUser = currentUser;
        this.texts = texts;
    }

    public String of(Project project) {
        Set<UUID> who = deciders.of(project).people();
        if (who.equals(Set.of(currentUser.person()))) {
            return message("project.proposed.own");
        }
        return who.size() > 1
                ? message("project.proposed.council")
                : message(
                        "project.proposed",
                        people.all(who).values().stream()
                                .map(PersonView::displayName)
                                .toArray());
    }

    private String message(String key, Object... values) {
        return texts.getMessage(key, values, LocaleContextHolder.getLocale());
    }
}

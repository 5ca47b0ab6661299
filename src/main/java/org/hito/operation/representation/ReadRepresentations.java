package org.hito.operation.representation;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.platform.past.AsOfReader;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Reads the issues that an initiative raises with governments for its firms. Anyone who sees the initiative may read them:
 * its team, the members of its councils and auditors.
 */
@Component
@Order(3)
@LocksInitiative("SELECT initiative FROM operation_representation WHERE id = :id")
public class ReadRepresentations implements OpenItemsAtClosure, SubjectLoader<Representation> {

    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Representations representations;
    private final MessageSource messages;
    private final AsOfReader asOfReader;

    ReadRepresentations(
            InitiativeAccess access,
            TeamAccess team,
            Representations representations,
            MessageSource messages,
            AsOfReader asOfReader) {
        this.access = access;
        this.team = team;
        this.representations = representations;
        this.messages = messages;
        this.asOfReader = asOfReader;
    }

    /** The latest version of each, newest first. */
    public List<Representation> of(UUID initiative) {
        access.visible(initiative);
        return representations.of(initiative);
    }

    /** All versions of one representation, newest first. */
    public List<Representation> versions(UUID id) {
        return asOfReader.readExisting("operation_representation", id, () -> known(id));
    }

    private List<Representation> known(UUID id) {
        List<Representation> versions = representations.versions(id);
        team.requireVisible(versions.get(0).initiative(), "problem.representation-not-found");
        return versions;
    }

    @Override
    public Representation find(Target target) {
        return versions(target.id("problem.representation-not-found")).get(0);
    }

    @Override
    public String page(Representation representation) {
        return "/representations/" + representation.id();
    }

    @Override
    public String title(Representation representation) {
        return representation.topic();
    }

    @Override
    public UUID initiative(Representation representation) {
        return representation.initiative();
    }

    @Override
    public List<OpenItem> openItems(UUID initiative) {
        return representations.of(initiative).stream()
                .filter(it -> it.outcome() == RepresentationOutcome.UNDER_WAY)
                .map(it -> OpenItem.of(List.of(it.id()), text("representation.title") + ": " + it.topic()))
                .toList();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

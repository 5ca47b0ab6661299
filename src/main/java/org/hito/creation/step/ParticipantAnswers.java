package org.hito.creation.step;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.RowIds;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ClusterParticipant;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.workflow.prefill.RecordSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets forms carry the initiative's participants, as if a form called {@code participants} had listed them. Its lists
 * {@code organisations} and {@code firms} have the keys of the list of actors, and the register's current data.
 */
@Component
class ParticipantAnswers implements RecordSource {

    private final ParticipantRegister register;
    private final Organisations organisations;

    ParticipantAnswers(ParticipantRegister register, Organisations organisations) {
        this.register = register;
        this.organisations = organisations;
    }

    @Override
    public String name() {
        return "participants";
    }

    @Override
    public ObjectNode answers(UUID initiative) {
        List<RegisteredParticipant> current = register.of(initiative).stream()
                .filter(it -> it.standing() != Standing.LEFT)
                .toList();
        Set<UUID> constituted =
                organisations
                        .known(current.stream()
                                .map(RegisteredParticipant::organisation)
                                .toList())
                        .stream()
                        .filter(it -> Boolean.TRUE.equals(it.constituted()))
                        .map(Organisation::id)
                        .collect(Collectors.toSet());
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        ArrayNode all = answers.putArray("organisations");
        ArrayNode firms = answers.putArray("firms");
        for (RegisteredParticipant it : current) {
            ClusterParticipant actor = it.actor();
            ObjectNode row = all.addObject()
                    .put(RowIds.KEY, RowIds.from(actor.id().toString()))
                    .put("name", actor.name())
                    .put("kind", Objects.toString(actor.kind(), null))
                    .put("size", Objects.toString(actor.size(), null))
                    .put("municipality", actor.municipality())
                    .put("chainLink", Objects.toString(actor.chainLink(), null))
                    .put("constituted", constituted.contains(it.organisation()));
            if (actor.kind() == ActorKind.FIRM && it.standing() != Standing.NOT_ADMITTED) {
                firms.add(row.deepCopy());
            }
        }
        return answers;
    }
}

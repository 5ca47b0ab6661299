package org.hito.creation.step;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.phase.TeamOptions;
import org.hito.form.SeatPlaceholders;
import org.hito.identity.PersonView;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the form that designs how an initiative is organised with the current team and its earlier advisory seats. */
@Component
public class OrganisationFormPrefill {

    private final SeatPlaceholders placeholders;
    private final Dossiers dossiers;
    private final TeamOptions team;
    private final JsonMapper json;

    OrganisationFormPrefill(MessageSource messages, Dossiers dossiers, TeamOptions team, JsonMapper json) {
        this.placeholders = new SeatPlaceholders(messages);
        this.dossiers = dossiers;
        this.team = team;
        this.json = json;
    }

    public FormPrefill of(UUID initiative) {
        ObjectNode data = json.createObjectNode();
        Optional<ObjectNode> before = dossiers.newest(initiative, Phase.STRUCTURING, SeatPlaceholders.FORM)
                .map(it -> it.data());
        data.set(
                SeatPlaceholders.LIST,
                new SeatAnswers(placeholders)
                        .forForm(before.orElseGet(json::createObjectNode).path(SeatPlaceholders.LIST)));
        if (before.isEmpty()) {
            put(data, "directorName", initiative, TeamRole.DIRECTOR, PersonView::displayName);
            put(data, "professional", initiative, TeamRole.PROFESSIONAL, PersonView::username);
            put(data, "secretary", initiative, TeamRole.SECRETARY, PersonView::username);
        }
        return new FormPrefill(data, team.all());
    }

    private void put(ObjectNode data, String key, UUID initiative, TeamRole role, Function<PersonView, String> value) {
        team.holder(initiative, role).ifPresent(it -> data.put(key, value.apply(it)));
    }
}

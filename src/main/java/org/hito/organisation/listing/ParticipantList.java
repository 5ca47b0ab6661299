package org.hito.organisation.listing;

import java.util.List;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.OrganisationFacts;
import tools.jackson.databind.JsonNode;

/** The lists whose rows bring an organisation into an initiative. Other forms only mention organisations. */
enum ParticipantList {
    ACTORS("identify-actors", "actors", "name"),
    COMMITMENTS("record-commitments", "commitments", "actor"),
    INSTITUTIONS("assess-institutions", "institutions", "name"),
    CASH("secure-resources", "cash", "contributor"),
    IN_KIND("secure-resources", "inKind", "contributor"),
    BENEFICIARIES("link-beneficiaries", "beneficiaries", "name"),
    FURTHER_ACTORS("link-beneficiaries", "actors", "name"),
    PARTNERS("formulate-project", "partners", "name"),
    PROJECT_CONTRIBUTORS("formulate-project", "contributions", "contributor");

    final String form;
    final String key;
    final String nameKey;

    ParticipantList(String form, String key, String nameKey) {
        this.form = form;
        this.key = key;
        this.nameKey = nameKey;
    }

    static boolean isIn(String form) {
        return Stream.of(values()).anyMatch(it -> it.form.equals(form));
    }

    /** The rows of all such lists in a form's answers. */
    static List<Row> rows(String form, JsonNode answers) {
        return Stream.of(values())
                .filter(list -> list.form.equals(form))
                .flatMap(list -> answers.path(list.key).valueStream().map(cells -> new Row(list, cells)))
                .filter(row -> !row.name().isBlank())
                .toList();
    }

    record Row(ParticipantList list, JsonNode cells) {

        String name() {
            return cells.path(list.nameKey).asString("");
        }

        /** Whether it gives the organisation's kind, and perhaps further data. */
        boolean describes() {
            return list != COMMITMENTS && list != CASH && list != IN_KIND;
        }

        /** Whether it is a commitment by which its organisation takes part, and does not only contribute. */
        boolean commitsToTakePart() {
            return list == COMMITMENTS
                    && !cells.path("kindOfCommitment").asString("").equals(CommitmentKind.MONEY.name());
        }

        OrganisationFacts facts() {
            return OrganisationFacts.read(name(), cells, list == BENEFICIARIES ? ActorKind.FIRM : null);
        }
    }
}

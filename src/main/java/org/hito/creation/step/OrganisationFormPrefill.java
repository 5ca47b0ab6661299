package org.hito.creation.step;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.phase.TeamOptions;
import org.hito.form.SeatPlaceholders;
import org.hito.identity.PersonView;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills the form that designs how an initiative is organised: the current team, and the advisory seats. A page
 * starts with the team's own seats only. The released API also proposes firms, and reassigns the seats of firms that left the
 * cluster.
 */
@Component
public class OrganisationFormPrefill {

    static final String FORM = "design-organisation";

    private static final int LONGEST_NAME = 160;

    private final FirmsOfCluster firms;
    private final SeatPlaceholders placeholders;
    private final AdvisorySeats seats;
    private final Dossiers dossiers;
    private final TeamOptions team;
    private final JsonMapper json;

    OrganisationFormPrefill(
            FirmsOfCluster firms,
            MessageSource messages,
            AdvisorySeats seats,
            Dossiers dossiers,
            TeamOptions team,
            JsonMapper json) {
        this.firms = firms;
        this.placeholders = new SeatPlaceholders(messages);
        this.seats = seats;
        this.dossiers = dossiers;
        this.team = team;
        this.json = json;
    }

    /** The initial values of the released API, which are valid as they are. */
    public FormPrefill of(UUID initiative) {
        return of(initiative, before -> proposedSeats(initiative, before));
    }

    /** Proposes no firm and no person for a seat. */
    public FormPrefill forPage(UUID initiative) {
        return of(initiative, new SeatAnswers(placeholders, LocaleContextHolder.getLocale())::forPage);
    }

    private FormPrefill of(UUID initiative, Function<JsonNode, ArrayNode> seatsFromEarlier) {
        ObjectNode data = json.createObjectNode();
        Optional<ObjectNode> before =
                dossiers.newest(initiative, Phase.STRUCTURING, FORM).map(it -> it.data());
        data.set(
                SeatAnswers.LIST,
                seatsFromEarlier.apply(before.orElseGet(json::createObjectNode).path(SeatAnswers.LIST)));
        if (before.isEmpty()) {
            put(data, "directorName", initiative, TeamRole.DIRECTOR, PersonView::displayName);
            put(data, "professional", initiative, TeamRole.PROFESSIONAL, PersonView::username);
            put(data, "secretary", initiative, TeamRole.SECRETARY, PersonView::username);
        }
        return new FormPrefill(data, team.all());
    }

    /** Fills nine seats: earlier ones that are still valid, then firms from the register, then placeholders. */
    private ArrayNode proposedSeats(UUID initiative, JsonNode before) {
        Locale locale = LocaleContextHolder.getLocale();
        ArrayNode now = json.createArrayNode();
        KnownFirms known = firms.known(initiative);
        Set<String> taken = new HashSet<>();
        before.forEach(seat -> taken.add(known.key(seat.path("firm").asString())));
        Deque<String> free = new ArrayDeque<>();
        firms.names(initiative).stream()
                .filter(name -> name.length() > 1 && name.length() <= LONGEST_NAME)
                .filter(name -> taken.add(known.key(name)))
                .forEach(free::add);
        IntStream.rangeClosed(1, SeatPlaceholders.SEATS)
                .mapToObj(number -> placeholders.firm(number, locale))
                .filter(name -> taken.add(known.key(name)))
                .forEach(free::add);
        for (int i = 0; i < SeatPlaceholders.SEATS; i++) {
            JsonNode seat = before.path(i);
            if (seats.fits(known, seat.path("firm").asString(""))) {
                now.add(seat.deepCopy());
            } else {
                now.addObject()
                        .put("firm", free.remove())
                        .put("holder", placeholders.holder(i + 1, locale))
                        .put("position", SeatAnswers.PLACEHOLDER_POSITION);
            }
        }
        return now;
    }

    private void put(ObjectNode data, String key, UUID initiative, TeamRole role, Function<PersonView, String> value) {
        team.holder(initiative, role).ifPresent(it -> data.put(key, value.apply(it)));
    }
}

package org.hito.assurance.desk.web;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.advisory.Consultations;
import org.hito.council.body.Bodies;
import org.hito.council.condition.ConditionList;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.session.SessionAccess;
import org.hito.dashboard.InitiativeHistory.Told;
import org.hito.firms.anchor.AnchorFirms;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.need.Needs;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.service.ChargeList;
import org.hito.firms.service.Services;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.funding.ContributionList;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Cursor;
import org.hito.platform.Ids;
import org.hito.platform.ProblemException;
import org.hito.project.register.ProjectAccess;
import org.hito.results.indicator.Indicators;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Leads from an entry to what it tells of, as {@code @thingsOfEntry}: the vote, the project, the session, as far as its reader opens them. */
@Component
public class ThingsOfEntry {

    private static final String ITEM = "item";
    private static final String ROUND = "round";

    /** Beginnings of events whose entries name such a thing by a plain id. */
    private static final Map<String, String> PLAIN = Map.of("indicator", "results.", "service", "actor.service-");

    private static final String INITIATIVE = "initiative:";

    private static final String COMMITMENT = "commitment";

    /** Beginning of events that tell what became of one, which may be told again. */
    private static final String BECAME = "business.commitment-";

    /** @param kind its words are {@code portfolio.thing.<kind>} */
    public record Thing(String kind, String path) {}

    /** @param open refuses whoever may not open the page */
    private record Kind(String pages, Consumer<UUID> open) {}

    /** By the field of an entry that names such a thing, the narrowest first. */
    private final Map<String, Kind> kinds = new LinkedHashMap<>();

    private final RoundList rounds;
    private final History entries;

    ThingsOfEntry(
            RoundList rounds,
            History entries,
            RoundAccess votes,
            ConditionList conditions,
            Consultations opinions,
            SessionAccess sessions,
            MinutesList minutes,
            ProjectAccess projects,
            ContributionList contributions,
            ChargeList charges,
            Services services,
            Indicators indicators,
            Needs needs,
            Encounters encounters,
            FirmNetworks networks,
            AnchorFirms anchors,
            Organisations organisations,
            Bodies bodies,
            InitiativeAccess initiatives,
            People people) {
        this.rounds = rounds;
        this.entries = entries;
        Consumer<UUID> byAuditors = it -> people.require(Role.AUDITOR);
        kinds.put("finding", new Kind("findings", byAuditors));
        kinds.put("condition", new Kind("conditions", conditions::visible));
        kinds.put(ROUND, new Kind("rounds", votes::visible));
        kinds.put("request", new Kind("opinions", opinions::visible));
        kinds.put("minutes", new Kind("minutes", minutes::visible));
        kinds.put("session", new Kind("sessions", sessions::visible));
        kinds.put("contribution", new Kind("contributions", contributions::seen));
        kinds.put("delivery", new Kind("charges", charges::get));
        kinds.put("service", new Kind("services", services::get));
        kinds.put("indicator", new Kind("indicators", indicators::seen));
        kinds.put("need", new Kind("needs", needs::get));
        kinds.put("encounter", new Kind("encounters", encounters::get));
        kinds.put("network", new Kind("networks", networks::get));
        kinds.put("anchor", new Kind("anchors", anchors::versions));
        kinds.put("group", new Kind("groups", projects::group));
        kinds.put("project", new Kind("projects", projects::visible));
        kinds.put("organisation", new Kind("actors", organisations::get));
        kinds.put("body", new Kind("bodies", bodies::get));
        kinds.put("initiative", new Kind("initiatives", initiatives::visible));
        kinds.put("person", new Kind("people", byAuditors));
    }

    public List<Thing> of(HistoryEntry entry) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        List<Thing> things = new ArrayList<>();
        kinds.forEach((field, kind) -> named(entry, data, field)
                .filter(it -> opens(kind, it))
                .ifPresent(it -> things.add(new Thing(kind.pages, "/" + kind.pages + "/" + it))));
        part(entry, data).ifPresent(things::add);
        things.addAll(commitment(entry, data));
        return things;
    }

    /** The commitment, and the entry that told something else of it: whoever reads one of a history may read all of it. */
    private List<Thing> commitment(HistoryEntry entry, Map<String, @Nullable Object> data) {
        if (!entry.event().startsWith(BECAME) || !(data.get(COMMITMENT) instanceof String id)) {
            return List.of();
        }
        AuditStream history = new AuditStream(entry.stream());
        List<Thing> things = new ArrayList<>();
        history.initiative()
                .map(it -> new Thing("commitments", "/initiatives/" + it + "/commitments#commitment-" + id))
                .ifPresent(things::add);
        String here = Cursor.of(entry.seq()).encoded();
        entries.about(history, Map.of(id, COMMITMENT), true, here, 1).items().stream()
                .filter(it -> it.event().startsWith(BECAME))
                .map(it -> new Thing("corrected", new Told(it, "", null).path()))
                .forEach(things::add);
        return things;
    }

    private Optional<UUID> named(HistoryEntry entry, Map<String, @Nullable Object> data, String field) {
        // what is put before a body is read where it is voted on
        return id(data, field)
                .or(() -> field.equals(ROUND)
                        ? id(data, ITEM).flatMap(rounds::last).map(Round::id)
                        : Optional.empty())
                .or(() -> entry.event().startsWith(PLAIN.getOrDefault(field, "-"))
                        ? id(data, "about").or(() -> id(data, "id"))
                        : Optional.empty());
    }

    private static Optional<UUID> id(Map<String, @Nullable Object> data, String field) {
        return data.get(field) instanceof String told ? Ids.find(told) : Optional.empty();
    }

    /** What has a page only as a part of its initiative. */
    private static Optional<Thing> part(HistoryEntry entry, Map<String, @Nullable Object> data) {
        if (!entry.stream().startsWith(INITIATIVE)) {
            return Optional.empty();
        }
        String initiative = "/initiatives/" + entry.stream().substring(INITIATIVE.length());
        return entry.event().startsWith("operation.year-") && data.get("year") != null
                ? Optional.of(new Thing("years", initiative + "/years/" + data.get("year")))
                : Optional.empty();
    }

    private static boolean opens(Kind kind, UUID thing) {
        try {
            kind.open.accept(thing);
            return true;
        } catch (ProblemException notTheirs) {
            return false;
        }
    }
}

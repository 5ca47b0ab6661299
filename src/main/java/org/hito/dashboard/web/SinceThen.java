package org.hito.dashboard.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Ids;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Where it is told what happened to the thing of a page after the day as of which it is read: for auditors by the search in all histories, for
 * others in that of its initiative.
 */
@Component
public class SinceThen {

    private static final Pattern THING = Pattern.compile("/([a-z-]+)(?:/([^/]+)(?:/([^/]+).*)?)?");

    /** Where it stands to which initiative a thing belongs, by the first word of its address. */
    private static final Map<String, String> OWNERS = Map.ofEntries(
            entry("anchors", "business_anchor t"),
            entry("charges", "service_delivery d JOIN cluster_service t ON t.id = d.service", "d.id"),
            entry("conditions", "council_condition c JOIN council_item t ON t.id = c.item", "c.id"),
            entry("contributions", "contribution t"),
            entry("decisions", "council_round r JOIN council_item t ON t.id = r.item", "r.id"),
            entry("encounters", "encounter t"),
            entry("groups", "project_group t"),
            entry("indicators", "results_indicator t"),
            entry("initiatives", "(SELECT id, id AS initiative FROM initiative) t"),
            entry("needs", "business_need t"),
            entry("networks", "business_network t"),
            entry("opinions", "council_opinion_request t"),
            entry("projects", "project t"),
            entry("representations", "operation_representation t"),
            entry("rounds", "council_round r JOIN council_item t ON t.id = r.item", "r.id"),
            entry("services", "cluster_service t"));

    /** What entries tell of the things of a page, by its word in the address; the rest is told by several kinds. */
    private static final Map<String, String> KINDS = Map.ofEntries(
            Map.entry("actors", "actor"),
            Map.entry("agreement", "operation"),
            Map.entry("anchors", "business"),
            Map.entry("charges", "actor"),
            Map.entry("communications", "operation"),
            Map.entry("conditions", "council"),
            Map.entry("continuity", "operation"),
            Map.entry("contributions", "actor"),
            Map.entry("council", "council"),
            Map.entry("decisions", "council"),
            Map.entry("encounters", "business"),
            Map.entry("enrolments", "actor"),
            Map.entry("funding", "actor"),
            Map.entry("groups", "project"),
            Map.entry("indicators", "results"),
            Map.entry("markets", "business"),
            Map.entry("needs", "business"),
            Map.entry("networks", "business"),
            Map.entry("opinions", "council"),
            Map.entry("projects", "project"),
            Map.entry("publications", "publication"),
            Map.entry("representation", "operation"),
            Map.entry("representations", "operation"),
            Map.entry("results", "results"),
            Map.entry("rounds", "council"),
            Map.entry("services", "actor"));

    private static final Set<Sight> HISTORY = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);

    private final JdbcClient jdbc;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;

    SinceThen(
            JdbcClient jdbc,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
    }

    /**
     * @param page without what follows a question mark
     * @return the address, or null where the reader has none or the page is of today
     */
    public @Nullable String of(String page) {
        Instant read = PastMoment.read();
        Matcher thing = THING.matcher(page);
        if (read == null || !thing.matches()) {
            return null;
        }
        // the end of a day is its last second: what came after it begins with the next one
        LocalDate from = calendar.dayOf(read.plusSeconds(1));
        String kind = thing.group(1);
        // a page that refuses something is drawn on that day too, with whatever was typed in its address
        Optional<UUID> id = Optional.ofNullable(thing.group(2)).flatMap(Ids::find);
        String part = Objects.requireNonNullElse(thing.group(3), "");
        if (!kind.equals("initiatives") && people.current().has(Role.AUDITOR)) {
            return thing.group(2) == null
                    ? "/audit/search?kind=person&from=" + from
                    : id.map(it -> inTrail(kind, it) + "&from=" + from).orElse(null);
        }
        return id.flatMap(it -> owner(kind, it))
                .flatMap(initiatives::find)
                .filter(it -> HISTORY.contains(access.sight(it)))
                .map(it -> inHistory(kind, id.orElseThrow(), part, it) + "since=" + from)
                .orElse(null);
    }

    private Optional<UUID> owner(String kind, UUID id) {
        return Optional.ofNullable(OWNERS.get(kind))
                .flatMap(it -> jdbc.sql(it).param(id).query(UUID.class).optional());
    }

    private static Map.Entry<String, String> entry(String kind, String table) {
        return entry(kind, table, "t.id");
    }

    private static Map.Entry<String, String> entry(String kind, String tables, String key) {
        return Map.entry(
                kind,
                "SELECT t.initiative FROM " + tables + " WHERE " + key + " = ? AND t.initiative IS NOT NULL LIMIT 1");
    }

    /** Of a project in its own, which has the latest first and is for those who see the work in it; else among what is of its kind. */
    private String inHistory(String page, UUID thing, String part, Initiative its) {
        if (page.equals("projects") && access.sight(its) != Sight.BODY) {
            return "/projects/" + thing + "/history?";
        }
        String kind = KINDS.get(page.equals("initiatives") ? part : page);
        return "/initiatives/" + its.id() + "/history?" + (kind == null ? "" : "kind=" + kind + "&");
    }

    /** Of people who they are and what they may, not what they did. */
    private static String inTrail(String page, UUID thing) {
        String kind = page.equals("people") ? "kind=person&" : "";
        return "/audit/search?" + kind + "about=" + thing;
    }
}

package org.hito.journey;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.hito.platform.community.CommunityCalendar;
import tools.jackson.databind.JsonNode;

/**
 * A test oracle that computes an initiative's expected status (on track, at risk, off track) from its records in the
 * REST API, by the rules in the manual. It shares no code with the status service and does not read its decision table.
 */
final class StatusOracle {

    static final String NONE = "NOT_APPLICABLE";
    static final String ON = "ON_TRACK";
    static final String RISK = "AT_RISK";
    static final String OFF = "OFF_TRACK";

    private static final List<String> SEVERITY = List.of(NONE, ON, RISK, OFF);

    /** The tasks that do not hold up the whole initiative. */
    private static final String[] SIDE_TASKS = """
            declare-primary-identity decide-enrolment check-commitments plan-meetings conclude-encounter record-need
            record-outcome answer-invitation tell-sales tell-payment meet-condition verify-condition answer-lapse
            prepare-coming-end name-advisers propose-groups appoint-director approve-publication
            """.split("\\s+");

    private final ApiClient client;
    private final CommunityCalendar calendar;
    private final String id;
    private final String path;
    private final Map<String, String> levels = new TreeMap<>();
    private final Set<String> postponed = new HashSet<>();

    StatusOracle(ApiClient client, CommunityCalendar calendar, String id) {
        this.client = client;
        this.calendar = calendar;
        this.id = id;
        this.path = "/api/initiatives/" + id;
    }

    /** The level of each dimension, and the overall level. */
    Map<String, String> levels() {
        List.of("SCHEDULE", "PLAN", "RESULTS", "FUNDING", "PROJECTS").forEach(it -> raise(it, NONE, true));
        JsonNode initiative = read(path);
        if (is(initiative, "status", "CLOSED")) {
            return levels;
        }
        boolean held = is(initiative, "status", "ON_HOLD");
        List<JsonNode> tasks = held ? List.of() : items("/api/tasks?limit=200&initiative=" + id);
        raise("SCHEDULE", held ? RISK : ON, true);
        for (JsonNode milestone : initiative.path("milestones")) {
            boolean current = milestone.path("phase").equals(initiative.path("phase"))
                    && !is(milestone, "status", "APPROVED", "APPROVED_WITH_CONDITIONS");
            overdue("SCHEDULE", !held && current ? daysSince(milestone, "planned") : 0);
        }
        tasks.stream().filter(it -> !it.hasNonNull("project")).forEach(this::task);
        if (!held) {
            votes();
        }
        postponements(initiative);
        items(path + "/years").stream()
                .filter(it -> is(it, "status", "APPROVED", "REPORTED"))
                .forEach(it -> it.path("actions").forEach(this::action));
        items(path + "/indicators").forEach(it -> indicator(it, is(initiative, "status", "OPERATING")));
        funding(read(path + "/funding"));
        items("/api/projects?initiative=" + id).stream()
                .filter(it -> is(it, "status", "ACTIVE", "HELD"))
                .forEach(it -> project(read("/api/projects/" + it.path("id").asString()), tasks));
        return levels;
    }

    private void task(JsonNode task) {
        if (is(task, "definition", SIDE_TASKS)) {
            raise("SCHEDULE", RISK, daysSince(task, "due") > 0);
        } else if (!is(task, "definition", "record-measurement")) {
            overdue("SCHEDULE", daysSince(task, "due"));
        }
    }

    private void votes() {
        items("/api/rounds?limit=200&initiative=" + id).stream()
                .collect(Collectors.groupingBy(it -> it.requiredAt("/item/id")))
                .values()
                .stream()
                .filter(rounds -> rounds.stream().noneMatch(it -> is(it, "status", "CLOSED", "WITHDRAWN")))
                .flatMap(List::stream)
                .forEach(this::undecided);
    }

    private void undecided(JsonNode round) {
        if (is(round, "status", "OPEN")) {
            // timers do not run in the test, so ballots can be overdue
            overdue("SCHEDULE", daysSince(round, "deadline"));
        } else if (is(round, "status", "LAPSED") || is(round, "endedBy", "SESSION")) {
            raise("SCHEDULE", daysSince(round, "closedAt") > 30 ? OFF : RISK, true);
        }
    }

    /** Finds the milestones and actions that were moved after their date had passed. */
    private void postponements(JsonNode initiative) {
        for (JsonNode entry : items(path + "/history?limit=200")) {
            JsonNode data = entry.path("data");
            if (is(entry, "event", "operation.action-moved")
                    && daysSince(data.path("end"), "before") > daysSince(entry, "at")) {
                postponed.add(data.path("planAction").asString());
            } else if (is(entry, "event", "initiative.replanned")
                    && daysSince(data.path("planned"), "before") > daysSince(entry, "at")) {
                JsonNode milestone = initiative
                        .path("milestones")
                        .path(Integer.parseInt(data.path("milestone").asString().substring(1)) - 1);
                raise("SCHEDULE", RISK, !is(milestone, "status", "APPROVED", "APPROVED_WITH_CONDITIONS"));
            }
        }
    }

    private void action(JsonNode action) {
        int progress = action.path("progress").asInt();
        raise("PLAN", ON, true);
        overdue("PLAN", progress < 100 ? daysSince(action, "end") : 0);
        raise(
                "PLAN",
                RISK,
                progress < 100 && postponed.contains(action.path("id").asString()));
        raise("PLAN", RISK, progress == 0 && daysSince(action, "start") > 30);
    }

    private void indicator(JsonNode indicator, boolean operating) {
        raise("RESULTS", ON, is(indicator, "reading", "ON_COURSE"));
        raise("RESULTS", RISK, is(indicator, "reading", "BEHIND") || (operating && daysSince(indicator, "due") > 0));
        raise("RESULTS", OFF, is(indicator, "reading", "OFF_COURSE"));
    }

    private void funding(JsonNode funding) {
        for (JsonNode pledge : funding.path("contributions")) {
            boolean owed = !pledge.path("ended").asBoolean() && is(pledge, "status", "PROMISED", "SIGNED");
            raise("FUNDING", ON, true);
            overdue("FUNDING", owed ? daysSince(pledge, "due") : 0);
        }
        if (funding.hasNonNull("coverage")) {
            double missing = funding.at("/coverage/missing").asDouble();
            raise("FUNDING", missing > 0 ? RISK : ON, true);
            raise("FUNDING", OFF, 2 * missing > funding.at("/coverage/needed").asDouble());
        }
    }

    private void project(JsonNode project, List<JsonNode> tasks) {
        raise("PROJECTS", project.path("frozen").asBoolean() ? RISK : ON, true);
        raise("PROJECTS", OFF, project.path("frozen").asBoolean() && !is(project, "status", "HELD"));
        for (JsonNode deliverable : project.path("deliverables")) {
            boolean owed = is(project, "gate", "G3") && is(deliverable, "status", "IN_PROGRESS");
            overdue("PROJECTS", owed ? daysSince(deliverable, "dueOn") : 0);
        }
        for (JsonNode task : tasks) {
            boolean late = task.at("/project/id").equals(project.path("id")) && daysSince(task, "due") > 0;
            raise("PROJECTS", RISK, late);
            overdue(
                    "PROJECTS",
                    late && is(task, "definition", "decide-gate", "decide-unmet") ? daysSince(task, "due") : 0);
        }
    }

    private void overdue(String dimension, long days) {
        raise(dimension, days > 30 ? OFF : RISK, days > 0);
    }

    private void raise(String dimension, String level, boolean applies) {
        if (applies) {
            BinaryOperator<String> worse = BinaryOperator.maxBy(Comparator.comparingInt(SEVERITY::indexOf));
            levels.merge(dimension, level, worse);
            levels.merge("overall", level, worse);
        }
    }

    private long daysSince(JsonNode node, String field) {
        if (node.required(field).isNull()) {
            return 0;
        }
        String text = node.path(field).asString();
        LocalDate day = text.contains("T") ? calendar.dayOf(Instant.parse(text)) : LocalDate.parse(text);
        return ChronoUnit.DAYS.between(day, calendar.today());
    }

    private static boolean is(JsonNode node, String field, String... values) {
        return List.of(values).contains(node.required(field).asString());
    }

    private List<JsonNode> items(String list) {
        List<JsonNode> all = new ArrayList<>();
        JsonNode page = read(list);
        page.path("items").forEach(all::add);
        while (page.hasNonNull("next")) {
            page = read(list + (list.contains("?") ? "&" : "?") + "after="
                    + page.path("next").asString());
            page.path("items").forEach(all::add);
        }
        return all;
    }

    private JsonNode read(String resource) {
        return client.get("director", resource).must(200).body();
    }
}

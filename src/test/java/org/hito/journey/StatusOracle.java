package org.hito.journey;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.hito.platform.CommunityCalendar;
import tools.jackson.databind.JsonNode;

/**
 * Works out the status that the manual promises from the API of each kind of record. It shares no code with the status
 * service and does not read its decision table.
 */
final class StatusOracle {

    static final String NONE = "NOT_APPLICABLE";
    static final String ON = "ON_TRACK";
    static final String RISK = "AT_RISK";
    static final String OFF = "OFF_TRACK";

    private static final List<String> SEVERITY = List.of(NONE, ON, RISK, OFF);

    private final ApiClient client;
    private final CommunityCalendar calendar;
    private final String id;
    private final String path;
    private final Map<String, String> levels = new TreeMap<>();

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
            raise("SCHEDULE", OFF, !held && current && daysSince(milestone, "planned") > 0);
        }
        tasks.forEach(this::yearTask);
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

    private void yearTask(JsonNode task) {
        long late = daysSince(task, "due");
        raise("SCHEDULE", OFF, late > 0 && is(task, "definition", "review-factors", "evaluate-year", "report-year"));
        raise("SCHEDULE", late > 10 ? OFF : RISK, late > 0 && is(task, "definition", "plan-year", "report-quarter"));
    }

    private void action(JsonNode action) {
        int progress = action.path("progress").asInt();
        raise("PLAN", progress < 100 && daysSince(action, "end") > 0 ? OFF : ON, true);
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
            raise("FUNDING", owed && daysSince(pledge, "due") > 0 ? OFF : ON, true);
        }
        if (funding.hasNonNull("coverage")) {
            double missing = funding.at("/coverage/missing").asDouble();
            raise("FUNDING", missing > 0 ? RISK : ON, true);
            raise("FUNDING", OFF, 2 * missing > funding.at("/coverage/needed").asDouble());
        }
    }

    private void project(JsonNode project, List<JsonNode> tasks) {
        raise("PROJECTS", project.path("frozen").asBoolean() ? OFF : ON, true);
        for (JsonNode deliverable : project.path("deliverables")) {
            boolean owed = is(project, "gate", "G3") && is(deliverable, "status", "IN_PROGRESS");
            raise("PROJECTS", OFF, owed && daysSince(deliverable, "dueOn") > 0);
        }
        for (JsonNode task : tasks) {
            boolean late = task.at("/project/id").equals(project.path("id")) && daysSince(task, "due") > 0;
            raise("PROJECTS", is(task, "definition", "decide-gate", "decide-unmet") ? OFF : RISK, late);
        }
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
        return read(list).path("items").valueStream().toList();
    }

    private JsonNode read(String resource) {
        return client.get("director", resource).must(200).body();
    }
}

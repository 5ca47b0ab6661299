package org.hito.creation.route;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/** What an initiative has come to, as lines of text by subject, without its own name and ids. */
record Outcome(Map<String, List<String>> subjects) {

    static Outcome of(Workspace workspace, List<StepList> storyline) {
        JsonNode dossiers = workspace.get(workspace.home() + "/dossier");
        Map<String, Stream<String>> read = new LinkedHashMap<>();
        storyline.forEach(it -> read.put("answers of " + it.form(), answers(dossiers, it)));
        read.put("participants", participants(workspace));
        read.put("pledges", pledges(workspace));
        read.put("checks", checks(workspace, dossiers));
        read.put("first annual plan", firstPlan(workspace));
        read.put("cluster's document", document(workspace));

        Map<String, List<String>> subjects = new LinkedHashMap<>();
        read.forEach((subject, lines) -> subjects.put(
                subject,
                lines.map(it -> it.replace(" " + workspace.surname, "")
                                .replace(dossiers.path("name").asString(), "the initiative")
                                .replace(dossiers.path("reference").asString(), "its reference"))
                        .toList()));
        return new Outcome(subjects);
    }

    /** One sentence for each subject in which the two differ. */
    List<String> differences(Outcome twin) {
        List<String> differences = new ArrayList<>();
        subjects.forEach((subject, lines) -> {
            List<String> expected = twin.subjects.get(subject);
            List<String> extra = without(lines, expected);
            List<String> missing = without(expected, lines);
            if (!extra.isEmpty() || !missing.isEmpty()) {
                differences.add("%s: only the history has %s, and only the twin %s".formatted(subject, extra, missing));
            } else if (!lines.equals(expected)) {
                differences.add("%s: the history's order is %s, and the twin's %s".formatted(subject, lines, expected));
            }
        });
        return differences;
    }

    private static List<String> without(List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }

    private static Stream<String> answers(JsonNode dossiers, StepList list) {
        String[] cells = list.columns().stream().map(Column::key).toArray(String[]::new);
        return dossiers.path("dossiers")
                .valueStream()
                .flatMap(it -> it.path("sections").valueStream())
                .filter(it -> it.path("form").asString().equals(list.form()))
                .flatMap(it -> it.path("data").path(list.key()).valueStream())
                .map(it -> line(it, cells));
    }

    /** An actor that has left is listed only for its records. */
    private static Stream<String> participants(Workspace workspace) {
        return items(workspace, "/actors", "items")
                .filter(it -> !it.path("standing").asString().equals("LEFT"))
                .map(it -> line(it, "actor/name", "actor/kind", "actor/municipality", "actor/chainLink", "standing"))
                .sorted();
    }

    private static Stream<String> pledges(Workspace workspace) {
        return items(workspace, "/funding", "contributions")
                .map(it -> line(
                        it, "organisation/name", "purpose", "amount", "currency", "source", "status", "due", "inKind"))
                .sorted();
    }

    /** Those that each council saw, and those of the phases' pages. */
    private static Stream<String> checks(Workspace workspace, JsonNode dossiers) {
        return Stream.concat(
                dossiers.path("dossiers")
                        .valueStream()
                        .flatMap(dossier -> dossier.path("checks")
                                .valueStream()
                                .map(it -> line(dossier, "phase") + " "
                                        + it.deepCopy().asObject().without("source"))),
                Stream.of(Phase.MOBILISATION, Phase.STRUCTURING, Phase.IMPLEMENTATION)
                        .flatMap(it -> items(workspace, "/phases/" + it, "checks"))
                        .map(JsonNode::toString));
    }

    private static Stream<String> firstPlan(Workspace workspace) {
        String task = Workspace.find(workspace.openTasks(), Workspace.FIRST_PLAN)
                .orElseThrow()
                .id();
        return workspace
                .get("/tasks/" + task + "/form")
                .at("/data/actions")
                .valueStream()
                .map(it -> line(it, "name", "axis", "deliverable", "owner", "start", "end", "indicator", "baseline"));
    }

    private static Stream<String> document(Workspace workspace) {
        String page = workspace.html(workspace.home() + "/document");
        String document = page.substring(page.indexOf("<article class=\"doc\""), page.lastIndexOf("</article>"));
        return Stream.of(document.split("</(p|li|tr|h\\d|dd|text)>"))
                .map(it -> HtmlUtils.htmlUnescape(it.replaceAll("<[^>]*>", " ")))
                .map(it -> it.replaceAll("\\s+", " ").strip())
                .filter(it -> !it.isEmpty());
    }

    private static Stream<JsonNode> items(Workspace workspace, String path, String key) {
        return workspace.get(workspace.home() + path).path(key).valueStream();
    }

    private static String line(JsonNode item, String... paths) {
        return Stream.of(paths).map(it -> item.at("/" + it).asString("")).collect(Collectors.joining(" | "));
    }
}

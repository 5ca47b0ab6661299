package org.hito.browser;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Compares the form of a session's task with the session's page, to which the task leads. That page has its own fields. */
record SessionPageComparison(FormComparison forms, PlainVisitor page) {

    /** @param api the schema and the data */
    void compare(JsonNode api) {
        String form = api.at("/schema/id").asString();
        JsonNode data = api.path("data");
        switch (form) {
            case "record-attendance" -> forms.compare(form, attendance(), modes(data));
            case "open-session-item" -> {
                // The page has a button for each waiting item. The first is the next, and nothing is decided or typed.
                String next = page.formTo("/open").target().replaceAll(".*/items/(\\d+)/open", "$1");
                forms.compare(form, Map.of("point", next), answers(data));
                forms.compare(
                        form,
                        typed("/leave-out", "grounds"),
                        data.path("grounds").asString(""));
            }
            case "close-session" ->
                forms.compare(
                        form, typed("/remarks", "text"), data.path("remark").asString(""));
            default -> throw new AssertionError("No comparison with the session's page for " + form);
        }
    }

    private List<String> attendance() {
        return page.formTo("/attendance").parameters().toSingleValueMap().entrySet().stream()
                .filter(it -> it.getKey().startsWith("seat-"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<String> modes(JsonNode data) {
        return data.path("seats")
                .valueStream()
                .map(it -> it.path("mode").asString(""))
                .toList();
    }

    private static Map<String, String> answers(JsonNode data) {
        return data.propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().asString()));
    }

    private String typed(String target, String field) {
        return page.formTo(target).parameters().get(field).get(0);
    }
}

package org.hito.creation.progress;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import tools.jackson.databind.JsonNode;

/** Calls the API of an initiative's phases and steps, as its director unless another user is named. */
public record StepsClient(Api api, Stage stage) {

    public String home() {
        return "/initiatives/" + stage.initiative();
    }

    public JsonNode phase(Phase phase) {
        return api.get(stage.director(), "/api" + home() + "/phases/" + phase);
    }

    /** Such as {@code 3/8}. */
    public String count(Phase phase) {
        JsonNode read = phase(phase);
        return read.path("done") + "/" + read.path("total");
    }

    /** Such as {@code map-cluster DRAFTED}. */
    public List<String> states(Phase phase) {
        return phase(phase)
                .path("steps")
                .valueStream()
                .map(it -> it.path("step").asString() + " " + it.path("state").asString())
                .toList();
    }

    public JsonNode data(String step) {
        return api.get(stage.director(), path(step) + "/form").path("data");
    }

    public void draft(String step, Object data) {
        draft(204, stage.director(), step, data);
    }

    public JsonNode draft(int status, UUID user, String step, Object data) {
        return api.call(status, user, "PATCH " + path(step) + "/draft", Map.of("data", data));
    }

    public void assign(int status, UUID user, String step, UUID responsible, LocalDate target) {
        api.call(
                status,
                user,
                "POST " + path(step) + "/assignment",
                Map.of("responsible", username(responsible), "target", target.toString()));
    }

    public String username(UUID person) {
        return api.get(person, "/api/me").path("username").asString();
    }

    public String path(String step) {
        return "/api" + home() + "/steps/" + step;
    }

    /** Where the overview's button for the next thing to do leads; empty if it has none. */
    public String next(UUID user) {
        Matcher button = Pattern.compile("phase-next\" href=\"([^\"]+)").matcher(api.page(user, home()));
        return button.find() ? button.group(1) : "";
    }
}

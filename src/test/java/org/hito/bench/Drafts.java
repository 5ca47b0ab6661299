package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.bench.Row.Aim;
import org.hito.browser.EditedTaskForm;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/**
 * Compares a page's automatic saving of a draft with completing the same task through that page. Each measurement gets a new
 * task whose draft has all answers, and changes one text.
 */
final class Drafts {

    private static final Aim AIM = Aim.atMost(1.0);
    private static final int MOST_TURNS = 101;
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration PER_FORM = Duration.ofSeconds(30);

    private final ReadyTasks ready;
    private final Caller api;
    private final Person director;

    Drafts(Server server) throws Exception {
        ready = new ReadyTasks(server.port);
        api = new Caller(server.port, ready.bearer());
        director = new Person(server.port, "director");
    }

    void measure(Table table) throws Exception {
        Turns.medians(0, MOST_TURNS, WARM_UP, sides(ready::withLongForm));
        table.add(compare("draft / completion, small form", ready::next));
        table.add(compare("draft / completion, large form", ready::withLongForm));
    }

    private Row compare(String name, Supplier<Ready> tasks) throws Exception {
        double[] medians = Turns.atOnePace(MOST_TURNS, PER_FORM, sides(tasks));
        return Row.of(
                name,
                (medians[0] + medians[2]) / 2,
                (medians[1] + medians[3]) / 2,
                Row::millis,
                AIM,
                medians[3] / medians[1]);
    }

    /** Each side is measured twice per turn; the two completions give the A/A control. */
    private List<Turns.Work> sides(Supplier<Ready> tasks) {
        Turns.Work saving = () -> save(drafted(tasks.get()));
        Turns.Work completing = () -> complete(drafted(tasks.get()));
        return List.of(saving, completing, saving, completing);
    }

    /** Stores the answers as the task's draft, and returns the path of its page. */
    private String drafted(Ready task) throws Exception {
        String path = task.path().replace("/complete", "");
        api.put(path + "/draft", task.body());
        return path.replace("/api", "");
    }

    private double save(String page) throws Exception {
        String text = newText();
        EditedTaskForm form = new EditedTaskForm(director.body(page), text);
        Person.Timed saved = director.send(form.draftPath(), form::autosave);
        assertThat(saved.response().statusCode()).as(saved.response().body()).isBetween(200, 299);
        assertThat(director.body(page)).as("the page with its draft").contains(text);
        return saved.nanos();
    }

    /** The page to which the completion redirects is not loaded. */
    private double complete(String page) throws Exception {
        EditedTaskForm form = new EditedTaskForm(director.body(page), newText());
        Person.Timed completed = director.send(form.completionPath(), form::completion);
        HttpResponse<String> response = completed.response();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(302);
        assertThat(response.headers().firstValue("Location").orElseThrow())
                .containsAnyOf("/tasks/", "/inbox")
                .doesNotContain(page);
        return completed.nanos();
    }

    private static String newText() {
        return "Texto escrito en el formulario " + UUID.randomUUID();
    }
}

package org.hito.workflow.tasklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageOf;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** The task list and the home page show what is due, in the order in which it needs attention. */
@HitoTest
class PendingWorkTest {

    private static final Pattern TITLE = Pattern.compile("class=\"(?:row|line)-title\"[^>]*>\\s*([^<]+?)\\s*<");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    PendingWork work;

    private Api api;
    private Stage stage;
    private UUID director;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        director = stage.director();
    }

    @Test
    void overdueWorkComesFirstThenTheOpenStepAndThenTheRest() {
        todo("Lejano", 200);
        todo("Próximo", 8);
        todo("Ayer", 4);
        todo("Antier", 1);
        pass(5);

        List<String> expected = List.of("Antier", "Ayer", openStep(), "Próximo", "Lejano");
        assertThat(titles("/inbox")).isEqualTo(expected);
        assertThat(titles("/")).isEqualTo(expected);
        assertThat(api.page(director, "/inbox"))
                .containsSubsequence(
                        "list-group-heading",
                        ">Vencidos<",
                        "Antier",
                        ">Pasos de las fases<",
                        ">Esta semana",
                        "Próximo",
                        ">Más adelante<");
        assertThat(badge()).isEqualTo("3");
    }

    @Test
    void aLateStepOfOnesOwnIsOverdueWork() {
        todo("Antes", 1);
        new StepsClient(api, stage)
                .assign(
                        204,
                        director,
                        "assess-environment",
                        director,
                        calendar.today().plusDays(2));
        todo("Después", 3);
        pass(5);

        List<String> expected = List.of("Antes", "Valorar el entorno", "Después", openStep());
        assertThat(titles("/inbox")).isEqualTo(expected);
        assertThat(titles("/")).isEqualTo(expected);
        assertThat(api.page(director, "/inbox")).containsSubsequence("Después", ">Pasos de las fases<");
        assertThat(badge()).isEqualTo("3");
    }

    @Test
    void theMenuCountsAGivenStepOnceAndByItsTarget() {
        StepsClient steps = new StepsClient(api, stage);
        String step = "formulate-hypothesis";
        UUID colleague = creation.member(stage, "PROFESSIONAL");
        pass(400);
        todo("Hoy", 0);
        int withTheStep = Integer.parseInt(badge());

        steps.assign(204, director, step, director, calendar.today().plusDays(2));
        assertThat(badge()).isEqualTo(String.valueOf(withTheStep));

        steps.assign(204, director, step, director, calendar.today().plusDays(30));
        assertThat(badge()).isEqualTo(String.valueOf(withTheStep - 1));

        steps.assign(204, director, step, colleague, calendar.today().plusDays(2));
        assertThat(badge()).isEqualTo(String.valueOf(withTheStep - 1));

        api.call(
                200,
                director,
                "POST /api/tasks/" + creation.open(stage).getFirst().id() + "/claim",
                null);
        assertThat(badge()).isEqualTo(String.valueOf(withTheStep));
    }

    @Test
    void theOpenStepFollowsSeveralPagesOfOverdueWorkExactlyOnce() {
        IntStream.range(0, 9).forEach(it -> todo("Vencido " + it, it));
        todo("Lejano", 200);
        pass(10);
        List<String> overdue =
                IntStream.range(0, 9).mapToObj(it -> "Vencido " + it).toList();

        for (int limit : List.of(1, 3, 4, 9, 10)) {
            List<PendingItem> paged = creation.as(
                    director,
                    () -> PageOf.all(after ->
                                    work.page(work.filter(null, null, null, null), work.openSteps(), after, limit))
                            .toList());
            assertThat(paged.subList(0, 9)).extracting(PendingItem::title).isEqualTo(overdue);
            assertThat(paged.subList(9, paged.size()))
                    .extracting(PendingItem::type)
                    .containsExactly("TASK", "TODO");
        }
        assertThat(titles("/"))
                .hasSize(9)
                .startsWith(overdue.subList(0, 8).toArray(String[]::new))
                .endsWith(openStep());
    }

    @Test
    void aReminderWaitsUntilThirtyDaysBeforeItsDay() {
        String near = pledge(30);
        String far = pledge(31);

        for (String path : List.of("/", "/inbox", "/inbox?initiative=" + stage.initiative())) {
            assertThat(api.page(director, path)).as(path).contains(near).doesNotContain(far);
        }
        assertThat(api.page(director, "/inbox")).contains(">2 registros<");
        assertThat(badge()).isEmpty();

        pass(1);
        assertThat(api.page(director, "/")).contains(near, far);
        assertThat(api.page(director, "/inbox")).contains(near, far, ">3 registros<");
    }

    @Test
    void aWaitingReminderIsListedForProgramsAndCanBeSettled() {
        String far = pledge(200);

        assertThat(api.get(director, "/api/inbox").findValuesAsString("url")).contains(far);
        assertThat(api.page(director, "/inbox?type=PLEDGE")).contains(far);
        assertThat(api.page(director, far)).contains(far + "/receipts");

        api.call(
                200,
                director,
                "POST /api" + far + "/receipts",
                Map.of("data", Map.of("day", calendar.today().toString(), "amount", 1000, "concept", "Desembolso")));
        assertThat(api.get(director, "/api/inbox").findValuesAsString("url")).doesNotContain(far);
    }

    private String openStep() {
        return creation.open(stage).getFirst().name();
    }

    private List<String> titles(String path) {
        String list = path.equals("/")
                ? api.page(director, path).split("id=\"tasks-title\"", 2)[1].split("</section>", 2)[0]
                : api.page(director, path).split("</table>", 2)[0];
        return TITLE.matcher(list).results().map(it -> it.group(1)).toList();
    }

    private String badge() {
        Matcher count = Pattern.compile("class=\"count\"><span aria-hidden=\"true\">([^<]+)")
                .matcher(api.page(director, "/inbox"));
        return count.find() ? count.group(1) : "";
    }

    private void pass(int days) {
        clock.moveTo(clock.instant().plus(Duration.ofDays(days)));
    }

    private void todo(String title, int inDays) {
        Map<String, Object> data = Map.of(
                "title",
                title,
                "assignee",
                director,
                "due",
                calendar.today().plusDays(inDays).toString());
        api.call(201, director, "POST /api/initiatives/" + stage.initiative() + "/todos", Map.of("data", data));
    }

    private String pledge(int inDays) {
        Map<String, Object> data = Map.of(
                "initiative",
                stage.initiative(),
                "contributor",
                "Fundación " + UUID.randomUUID(),
                "project",
                "INITIATIVE",
                "source",
                "COOPERATION",
                "form",
                "CASH",
                "amount",
                1000,
                "currency",
                "COP",
                "due",
                calendar.today().plusDays(inDays).toString(),
                "purpose",
                "Estudios");
        return "/contributions/"
                + api.call(201, director, "POST /api/contributions", Map.of("data", data))
                        .path("id")
                        .asString();
    }
}

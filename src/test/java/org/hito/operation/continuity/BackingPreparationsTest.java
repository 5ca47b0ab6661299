package org.hito.operation.continuity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.http.MediaType.APPLICATION_JSON;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.operation.continuity.Backing.Kind;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.CompleteTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.node.JsonNodeFactory;

/** Checks that the director, and no other user, is prompted nine months before something that supports the initiative ends. */
@HitoTest
class BackingPreparationsTest {

    @Autowired
    Commands commands;

    @Autowired
    BackingPreparations preparations;

    @Autowired
    ExpiringBackings expiringBackings;

    @Autowired
    MyTasks tasks;

    @Autowired
    CompleteTask complete;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void directorHasATaskFromNineMonthsBeforeABackingEndsUntilItIsPrepared() {
        SubmittedMilestone council = fixture.council(3);
        LocalDate last = calendar.today().plusMonths(10);
        Backing plan = fixture.as(council.director(), () -> add(council, "Plan de desarrollo", last));
        assertThat(waiting(council.director(), plan)).isEmpty();

        clock.advance(Duration.ofDays(40));
        expiringBackings.openDueTasks();
        expiringBackings.openDueTasks();

        assertThat(waiting(council.director(), plan))
                .singleElement()
                .satisfies(task -> assertThat(task.due()).isEqualTo(calendar.endOf(last)));
        assertThat(waiting(council.chair(), plan)).isEmpty();
        fixture.run(
                council.director(),
                () -> commands.run(
                        PrepareBackingEnd.class,
                        Target.of(council.initiative()).with("backing", plan.id()),
                        new BackingPreparationRequest("Hablar con quien redacta el siguiente", null)));
        assertThat(waiting(council.director(), plan)).isEmpty();
        assertThat(fixture.as(council.chair(), () -> preparations.lines(council.initiative())))
                .filteredOn(it -> it.backing().id().equals(plan.id()))
                .singleElement()
                .satisfies(it -> assertThat(it.backing().prepared()).startsWith("Hablar"));
    }

    @Test
    void backingThatEndsSoonOpensATaskImmediatelyAndItsAnswerIsStored() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        Backing plan = fixture.as(
                council.director(),
                () -> add(council, "Plan de turismo", calendar.today().plusMonths(2)));
        String task = waiting(council.director(), plan).get(0).id();

        fixture.run(
                council.director(),
                () -> complete.execute(
                        task, JsonNodeFactory.instance.objectNode().put("prepared", "Presentarlo al nuevo concejo")));

        assertThat(waiting(council.director(), plan)).isEmpty();
        assertThat(fixture.as(council.director(), () -> preparations.lines(council.initiative())))
                .filteredOn(it -> it.backing().id().equals(plan.id()))
                .singleElement()
                .satisfies(it -> assertThat(it.backing().prepared()).startsWith("Presentarlo"));
        assertThat(page(200, get("/initiatives/" + council.initiative() + "/history"), council.director()))
                .as("the finished task is still told with what it was about")
                .contains(": Plan de turismo");
    }

    @Test
    void aTaskCanBeCompletedAfterItsGovernmentHasEnded() {
        SubmittedMilestone council = fixture.council(3);
        Backing government = fixture.as(council.director(), () -> preparations.lines(council.initiative()))
                .get(0)
                .backing();
        clock.moveTo(calendar.endOf(government.ends().minusDays(1)));
        expiringBackings.openDueTasks();
        String task = waiting(council.director(), government).get(0).id();
        clock.advance(Duration.ofDays(3));
        Supplier<List<String>> listed = () -> fixture.as(
                council.director(),
                () -> tasks.page(council.initiative(), MyTasks.Scope.BOTH, null, 50).items().stream()
                        .map(it -> it.id())
                        .toList());
        assertThat(listed.get()).contains(task);

        fixture.run(
                council.director(),
                () -> complete.execute(
                        task, JsonNodeFactory.instance.objectNode().put("prepared", "Ya hubo empalme")));

        assertThat(listed.get()).doesNotContain(task);
    }

    @Test
    void phaseOnePoliciesAndLocalGovernmentsAreListedAutomatically() {
        SubmittedMilestone council = fixture.council(3);
        int year = calendar.today().getYear() + 3;
        jdbc.sql("""
                        INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at)
                        VALUES (:id, :task, 'phase-mobilisation', 'UserTask_FormulateHypothesis', 'formulate-hypothesis', 'd', 1, :key, :initiative, :data, :author, past_change())
                        """)
                .param("id", UUID.randomUUID())
                .param("task", UUID.randomUUID().toString())
                .param("key", council.initiative().toString())
                .param("initiative", council.initiative())
                .param(
                        "data",
                        "{\"policies\":[{\"name\":\"Política industrial\",\"validUntil\":" + year
                                + "},{\"name\":\"Sin fecha\"}]}")
                .param("author", council.director())
                .update();

        List<Backing> known = fixture.as(council.director(), () -> preparations.lines(council.initiative())).stream()
                .map(BackingPreparations.Line::backing)
                .toList();

        assertThat(known).extracting(Backing::name).contains("Política industrial", "Gobernación y alcaldías");
        assertThat(known).extracting(Backing::name).doesNotContain("Sin fecha");
        assertThat(known)
                .filteredOn(it -> it.kind() == Kind.POLICY)
                .extracting(Backing::ends)
                .containsExactly(LocalDate.of(year, 12, 31));
        assertThat(known).isNotEmpty().allMatch(it -> !it.ends().isBefore(calendar.today()));
    }

    @Test
    void directorAddsBackingsCouncilOnlyReadsAndInvalidInputIsKept() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        String path = "/initiatives/" + council.initiative() + "/continuity";
        String sent = "{\"kind\":\"PLAN\",\"name\":\"Plan regional\",\"ends\":\""
                + calendar.today().plusYears(2) + "\"}";

        mvc.perform(json(path, sent).with(as.person(council.director()))).andExpect(status().isCreated());
        mvc.perform(json(path, sent).with(as.person(council.chair()))).andExpect(status().isForbidden());
        mvc.perform(json(path, sent).with(as.person(fixture.person("stranger", "DIRECTOR"))))
                .andExpect(status().isNotFound());
        mvc.perform(json(path + "/" + UUID.randomUUID(), "{\"prepared\":\"Algo\"}")
                        .with(as.person(council.director())))
                .andExpect(status().isNotFound());

        assertThat(page(200, get(path), council.chair()))
                .contains("Plan regional")
                .doesNotContain("backing-name");
        assertThat(page(422, post(path).param("name", "Sin <b>fecha</b>").param("kind", "PLAN"), council.director()))
                .contains("value=\"Sin &lt;b&gt;fecha&lt;/b&gt;\"", "#backing-ends");
    }

    private static MockHttpServletRequestBuilder json(String path, String body) {
        return post("/api" + path).contentType(APPLICATION_JSON).content(body);
    }

    private String page(int status, MockHttpServletRequestBuilder request, UUID person) throws Exception {
        return mvc.perform(request.with(as.visitor(person)))
                .andExpect(status().is(status))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    private List<MyTasks.TaskView> waiting(UUID person, Backing backing) {
        return fixture
                .as(
                        person,
                        () -> tasks.page(backing.initiative(), MyTasks.Scope.BOTH, null, 50)
                                .items())
                .stream()
                .filter(it -> it.definition().equals("prepare-coming-end")
                        && backing.name().equals(it.subject()))
                .toList();
    }

    private Backing add(SubmittedMilestone council, String plan, LocalDate last) {
        return commands.run(
                AddBacking.class,
                Target.of(council.initiative()),
                new BackingRequest(Kind.PLAN.name(), plan, last.toString(), null));
    }
}

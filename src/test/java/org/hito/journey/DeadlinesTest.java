package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.deadline.Deadline;
import org.hito.workflow.deadline.Deadlines;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Checks that each due date appears once in the calendar and task list of the right people, and disappears when it is
 * met.
 */
class DeadlinesTest extends ProjectJourney {

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    CommunityCalendar calendar;

    @Test
    void overdueActionsAndPledgesAreInTheCalendarTheFeedAndThePendingWork() {
        String energy = jdbc.queryForObject(
                "SELECT id::text FROM initiative WHERE demo AND name = 'Energía Eléctrica'", String.class);
        List<JsonNode> overdue = items("director", "/api/inbox?due=OVERDUE&initiative=" + energy).stream()
                .filter(it ->
                        Set.of("ACTION", "PLEDGE").contains(it.path("type").asString()))
                .toList();
        List<String> urls = texts(overdue, "url");
        String address = client.sendJson("director", "POST", "/api/calendar/address")
                .must(201)
                .body()
                .path("address")
                .asString();
        String feed = client.anonymous("GET", address.substring(address.indexOf("/calendar/")))
                .must(200)
                .raw()
                .body();

        assertThat(texts(overdue, "type")).contains("ACTION", "PLEDGE");
        for (JsonNode item : overdue) {
            String day = item.path("due").asString();
            assertThat(texts(items("director", "/api/calendar?from=" + day + "&to=" + day), "path"))
                    .containsOnlyOnce(item.path("url").asString());
        }
        assertThat(page("director", "/calendar?allOverdue=true")).contains(urls);
        assertThat(page("director", "/inbox?due=OVERDUE&initiative=" + energy)).contains(urls);
        assertThat(feed.replace("\r\n ", "")).contains(urls);
    }

    @Test
    void aPledgeIsPendingUntilAllOfItIsReceived() {
        Map<String, Object> data = Map.of(
                "initiative",
                initiative,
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
                calendar.today().plusDays(10).toString(),
                "purpose",
                "Estudios");
        String pledge = "/contributions/"
                + post("/api/contributions", data).must(201).body().path("id").asString();
        String pending = "/api/inbox?type=PLEDGE&initiative=" + initiative;
        Map<String, Object> half = Map.of("day", today(), "amount", 500, "concept", "Desembolso");

        post("/api" + pledge + "/receipts", half);
        assertThat(texts(items("director", pending + "&due=MONTH"), "url")).containsExactly(pledge);
        assertThat(items("director", pending + "&due=WEEK")).isEmpty();
        assertThat(items("auditor", pending)).isEmpty();
        assertThat(texts(calendar("auditor"), "path")).contains(pledge);
        assertThat(texts(calendar("council1"), "path")).doesNotContain(pledge);

        post("/api" + pledge + "/receipts", half);
        assertThat(items("director", pending)).isEmpty();
    }

    @Test
    void confidentialKindsStayWithTheTeamAndAuditors() {
        assertThat(texts(calendar("auditor"), "kind")).contains("PAYMENT", "ACTION", "MEASUREMENT");
        assertThat(texts(calendar("council1"), "kind")).contains("ACTION").doesNotContain("PAYMENT", "TODO");
        assertThat(texts(calendar("admin"), "kind"))
                .doesNotContain("PAYMENT", "DELIVERABLE", "ACTION", "MEASUREMENT", "PLEDGE");
    }

    /** The demonstration has no open deliverable in a running project, so this test opens all of them and rolls back. */
    @Test
    void onlyDeliverablesOfProjectsInExecutionAreDue(
            @Autowired Deadlines deadlines,
            @Autowired CurrentUser currentUser,
            @Autowired TransactionTemplate transaction) {
        List<LocalDate> day = List.of(calendar.today().plusYears(100));
        ActingUser auditor = ActingUser.person(as.view("auditor").id());
        ActingUser member = ActingUser.person(as.view("council1").id());
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.update("UPDATE project_deliverable SET status = 'IN_PROGRESS', due_on = ?", day.get(0));
            List<String> running = jdbc.queryForList(
                    "SELECT '/projects/' || id FROM project WHERE gate = 'G3' AND status = 'ACTIVE'", String.class);
            List<Deadline> forAuditor = currentUser.as(auditor, () -> deadlines.within(day, day, PageLimit.MAX));
            List<Deadline> forMember = currentUser.as(member, () -> deadlines.within(day, day, PageLimit.MAX));

            assertThat(forAuditor).isNotEmpty().extracting(Deadline::path).isSubsetOf(running);
            assertThat(forMember).hasSizeLessThan(forAuditor.size());
        });
    }

    @Test
    void eachKindOfEntryOpensForItsReader(@Autowired MockMvc mvc) throws Exception {
        for (String person : List.of("director", "secretary", "council1", "advisor1")) {
            Map<String, String> paths = new HashMap<>();
            calendar(person)
                    .forEach(it -> paths.putIfAbsent(
                            it.path("kind").asString(), it.path("path").asString()));
            assertThat(paths).containsKey("ACTION");
            for (String path : paths.values()) {
                assertThat(mvc.perform(get(path).with(as.visitor(person)))
                                .andReturn()
                                .getResponse()
                                .getStatus())
                        .as(person + " " + path)
                        .isLessThan(400);
            }
        }
    }

    @Test
    void aMeasurementIsDueOnTheDayThatItsIndicatorShows() {
        assertThat(calendar("auditor"))
                .filteredOn(it -> it.path("kind").asString().equals("MEASUREMENT"))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(
                                client.get("auditor", "/api" + it.path("path").asString())
                                        .must(200)
                                        .body()
                                        .findValue("due"))
                        .isEqualTo(it.path("day")));
    }

    @Test
    void smallPagesOfPendingWorkAddUpToOneLargePage() {
        List<JsonNode> whole = items("director", "/api/inbox?limit=21");
        List<JsonNode> paged = new ArrayList<>();
        String after = "";
        while (paged.size() < whole.size()) {
            JsonNode page = client.get("director", "/api/inbox?limit=3&after=" + after)
                    .must(200)
                    .body();
            page.path("items").forEach(paged::add);
            after = page.path("next").asString("");
        }
        assertThat(paged).hasSizeGreaterThan(3).isEqualTo(whole);
    }

    private List<JsonNode> calendar(String person) {
        return items(
                person,
                "/api/calendar?from=" + calendar.today().minusMonths(14) + "&to="
                        + calendar.today().plusMonths(9));
    }

    private List<JsonNode> items(String person, String path) {
        return client.get(person, path)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    private static List<String> texts(List<JsonNode> items, String field) {
        return items.stream().map(it -> it.path(field).asString()).toList();
    }
}

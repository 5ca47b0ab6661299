package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import biweekly.Biweekly;
import biweekly.ICalVersion;
import biweekly.ICalendar;
import java.io.StringReader;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import net.fortuna.ical4j.data.CalendarBuilder;
import net.fortuna.ical4j.model.Calendar;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that dated items appear in the calendar on their date: on the page, in the API and in their owner's calendar feed. */
class CalendarTest extends ProjectJourney {

    @Test
    void calendarShowsMilestonesOnTheSameDatesAsThePortfolio() {
        List<JsonNode> calendar = calendar("director");

        client.get("director", "/api/portfolio?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(line -> !line.path("status").asString().equals("CLOSED"))
                .forEach(line -> line.path("milestones")
                        .valueStream()
                        .filter(it -> it.path("decided").isNull() && withinAYear(it.path("planned")))
                        .forEach(it -> assertThat(calendar)
                                .as(line.path("initiative").path("name").asString())
                                .anyMatch(day -> day.path("kind").asString().equals("MILESTONE")
                                        && day.path("day").equals(it.path("planned"))
                                        && day.path("title")
                                                .asString()
                                                .endsWith(line.path("initiative")
                                                        .path("name")
                                                        .asString()))));
        assertThat(calendar).extracting(it -> it.path("kind").asString()).contains("TASK", "CONDITION");
    }

    /** The calendar query covers two years, and other initiatives have older plans. */
    private boolean withinAYear(JsonNode day) {
        return ChronoUnit.YEARS.between(LocalDate.parse(today()), LocalDate.parse(day.asString())) == 0;
    }

    @Test
    void directorsCalendarListsTheCouncilSessions() {
        List<JsonNode> kept = sessions("secretary");
        List<JsonNode> director = sessions("director");

        assertThat(kept).isNotEmpty();
        assertThat(director)
                .extracting(it -> it.path("day"), it -> it.path("title"))
                .containsAll(kept.stream()
                        .map(it -> tuple(it.path("day"), it.path("title")))
                        .toList());
        assertThat(director)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(page("director", it.path("path").asString()))
                        .contains(it.path("title").asString().split(",")[0]));
    }

    private List<JsonNode> sessions(String person) {
        return calendar(person).stream()
                .filter(it -> it.path("kind").asString().equals("SESSION"))
                .toList();
    }

    @Test
    void calendarFeedIsValidAndWorksUntilItsUrlIsReplacedOrRevoked() throws Exception {
        String address = made("council1");
        String file = read(address).raw().body();

        ICalendar other = Biweekly.parse(file).first();
        assertThat(other.validate(ICalVersion.V2_0)).as(file).isEmpty();
        Calendar calendar = new CalendarBuilder().build(new StringReader(file));
        assertThat(calendar.validate(true).getEntries()).as(file).isEmpty();
        assertThat(file.replace("\r\n ", "")).contains("SUMMARY:Cierra la votación: ");

        String another = made("council1");
        assertThat(read(address).status()).isEqualTo(404);
        assertThat(read(another).status()).isEqualTo(200);
        client.sendJson("council1", "DELETE", "/api/calendar/address").must(204);
        assertThat(read(another).status()).isEqualTo(404);
        client.sendJson("council1", "DELETE", "/api/calendar/address").must(404);
    }

    @Test
    void calendarPageShowsTheRequestedMonth() {
        String page = page("director", "/calendar?month=2027-01");

        assertThat(page).contains("enero 2027", "<time class=\"day-number\" datetime=\"2027-01-31\"");
        assertThat(page("director", "/calendar?month=ayer")).contains("400");
    }

    @Test
    void recentActivityIsShownToTheTeamButNotToCouncilMembers() {
        String director = page("director", "/lately?from=2020-01-01");

        assertThat(director).contains("Catalina Arango Mesa ", "/history/");
        assertThat(page("council1", "/lately?from=2020-01-01")).contains("Sin actividad");
    }

    private List<JsonNode> calendar(String person) {
        LocalDate today = LocalDate.parse(today());
        return client.get(person, "/api/calendar?from=" + today.minusYears(1) + "&to=" + today.plusYears(1))
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    private String made(String person) {
        String address = client.sendJson(person, "POST", "/api/calendar/address")
                .must(201)
                .body()
                .path("address")
                .asString();
        return address.substring(address.indexOf("/calendar/"));
    }

    private ApiClient.Answer read(String address) {
        return client.anonymous("GET", address);
    }
}

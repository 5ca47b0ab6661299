package org.hito.journey;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.bench.Links;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.Statements;
import org.hito.testing.Statements.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/** A page asks the database for each thing once or twice, not for each of its parts again. */
@DemoTest
class AskedOnceIT {

    private static final int AT_MOST = 2;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void noPageAsksTheSameAgainAndAgain() throws Exception {
        List<String> again = new ArrayList<>();
        Links links = new Links();
        for (String person : List.of("auditor", "director", "chair", "council1")) {
            var visitor = as.visitor(person);
            for (String path : paths()) {
                Opened opened = open(path, visitor);
                assertThat(opened.asked()).as(path).isNotEmpty();
                again.addAll(opened.repeated(person + " " + path));
            }
            Links.Reader reader = path -> {
                Opened opened = open(path, visitor);
                again.addAll(opened.repeated(person + " " + path));
                return opened.page();
            };
            assertThat(links.follow(person, reader)).as(person).hasSizeGreaterThan(15);
        }
        assertThat(again).isEmpty();
    }

    private record Opened(List<Statement> asked, Optional<String> page) {

        /** The engine reads each model when it is first needed, and the deployment with it. */
        List<String> repeated(String where) {
            return asked.stream()
                    .filter(it -> !it.sql().contains("ACT_RE_DEPLOYMENT"))
                    .collect(groupingBy(Function.identity(), counting()))
                    .entrySet()
                    .stream()
                    .filter(it -> it.getValue() > AT_MOST)
                    .map(it -> "%s: %d times %s".formatted(where, it.getValue(), it.getKey()))
                    .toList();
        }
    }

    private Opened open(String path, RequestPostProcessor visitor) throws Exception {
        AtomicReference<MockHttpServletResponse> answer = new AtomicReference<>();
        List<Statement> asked = Statements.of(() -> answer.set(
                mvc.perform(get(URI.create(path)).with(visitor)).andReturn().getResponse()));
        return new Opened(
                asked,
                answer.get().getStatus() == 200 ? Optional.of(answer.get().getContentAsString()) : Optional.empty());
    }

    /** A director has more of them than that. */
    @ParameterizedTest
    @ValueSource(strings = {"/cockpit", "/cockpit/council"})
    void initiativesSideBySideAreReadTogether(String path) throws Exception {
        var director = as.visitor("director");

        List<Statement> asked =
                Statements.of(() -> mvc.perform(get(path).with(director)).andExpect(status().isOk()));

        assertThat(asked)
                .filteredOn(it -> it.sql().contains("initiative_milestone"))
                .isNotEmpty()
                .hasSizeLessThan(5);
    }

    private List<String> paths() {
        String one = id("SELECT id FROM initiative WHERE status = 'OPERATING' AND demo");
        String initiative = "/initiatives/" + one;
        Stream<String> tabs = Stream.of(
                        "",
                        "/dossier",
                        "/actors",
                        "/funding",
                        "/services",
                        "/projects",
                        "/council",
                        "/history",
                        // not there yet on that day
                        "/history/" + id("SELECT max(seq) FROM audit_entry WHERE stream = 'initiative:" + one + "'")
                                + "?at=" + LocalDate.now(ZoneOffset.UTC).minusYears(1),
                        "/diagram",
                        "/results",
                        "/years")
                .map(it -> initiative + it);
        return Stream.of(
                        Stream.of(
                                "/",
                                "/inbox",
                                "/cockpit",
                                "/calendar",
                                "/lately",
                                "/initiatives",
                                "/actors",
                                "/decisions"),
                        Stream.of(
                                "/conditions",
                                "/minutes",
                                "/audit",
                                "/audit/times",
                                "/audit/times/cases",
                                "/search?q=energia",
                                "/me"),
                        Stream.of(
                                "/bodies/"
                                        + id(
                                                "SELECT body FROM council_session s JOIN council_body b ON b.id = s.body WHERE b.demo AND b.kind = 'PROMOTER_COUNCIL'")),
                        Stream.of(
                                "/sessions/"
                                        + id(
                                                "SELECT s.id FROM council_session s JOIN council_body b ON b.id = s.body WHERE b.demo AND b.kind = 'PROMOTER_COUNCIL'")),
                        tabs)
                .flatMap(Function.identity())
                .toList();
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForList(sql + " LIMIT 1", Object.class).get(0));
    }
}

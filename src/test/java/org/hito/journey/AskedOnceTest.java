package org.hito.journey;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.bench.Links;
import org.hito.testing.As;
import org.hito.testing.Statements;
import org.hito.testing.Statements.Statement;
import org.hito.testing.WholeDemonstration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/** A page asks the database for each thing once or twice, not for each of its parts again. */
@WholeDemonstration
class AskedOnceTest {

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
            Links.Reader reader = path -> open(path, visitor, twice -> again.add(person + " " + path + ": " + twice));
            for (String path : paths()) {
                reader.page(path);
            }
            assertThat(links.follow(person, reader)).as(person).hasSizeGreaterThan(15);
        }
        assertThat(again).isEmpty();
    }

    private Optional<String> open(String path, RequestPostProcessor visitor, Consumer<String> again) throws Exception {
        AtomicReference<MockHttpServletResponse> answer = new AtomicReference<>();
        List<Statement> asked = Statements.of(() -> answer.getAndSet(
                mvc.perform(get(URI.create(path)).with(visitor)).andReturn().getResponse()));
        // the engine reads each model when it is first needed, and the deployment with it
        asked.stream()
                .filter(it -> !it.sql().contains("ACT_RE_DEPLOYMENT"))
                .collect(groupingBy(Function.identity(), counting()))
                .forEach((statement, times) -> {
                    if (times > AT_MOST) {
                        again.accept(times + " times " + statement);
                    }
                });
        return answer.get().getStatus() == 200 ? Optional.of(answer.get().getContentAsString()) : Optional.empty();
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
        String initiative = "/initiatives/" + id("SELECT id FROM initiative WHERE status = 'OPERATING' AND demo");
        Stream<String> tabs = Stream.of(
                        "",
                        "/dossier",
                        "/actors",
                        "/funding",
                        "/services",
                        "/projects",
                        "/council",
                        "/history",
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
                                                "SELECT body FROM council_session s JOIN council_body b ON b.id = s.body WHERE b.demo")),
                        Stream.of(
                                "/sessions/"
                                        + id(
                                                "SELECT s.id FROM council_session s JOIN council_body b ON b.id = s.body WHERE b.demo")),
                        tabs)
                .flatMap(Function.identity())
                .toList();
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForList(sql + " LIMIT 1", Object.class).get(0));
    }
}

package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.command.Commands;
import org.hito.platform.web.AsOfPaths;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.workflow.task.FormCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.server.PathContainer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** No page that shows a past date has a form that changes something, or a link to a command's form. */
@DemoTest
class NoCommandsInThePastIT {

    private static final int RECORDS_OF_A_KIND = 3;
    private static final Pattern POST_FORM = Pattern.compile("<form[^>]*method=\"post\"[^>]*>");
    private static final Pattern LINK = Pattern.compile("href=\"(/[^\"?#]*)");

    @LocalServerPort
    int port;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    Commands commands;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Clock clock;

    @Autowired
    AsOfPaths asOf;

    @Autowired
    RecordTypes types;

    @ParameterizedTest
    @ValueSource(strings = {"director", "chair", "admin"})
    void pagesOfThePastOfferNoCommand(String person) throws Exception {
        List<PathPattern> forms = commands.all().stream()
                .filter(it -> it.command() instanceof FormCommand && it.page() != null)
                .map(it -> PathPatternParser.defaultInstance.parse(it.page().path()))
                .toList();
        // A moment ago, everything that is open today was open already.
        String at = clock.instant().minusMillis(1).toString();
        var visitor = as.visitor(person);
        Set<String> offered = new TreeSet<>();
        int pages = 0;
        for (String path :
                new ReadablePaths(mappings, types, jdbc, new ApiClient(port, as), RECORDS_OF_A_KIND, Map.of()).all()) {
            if (path.startsWith("/api/") || path.contains(".") || path.contains("/history/") || !asOf.isAsOf(path)) {
                continue;
            }
            var response = mvc.perform(get(path).queryParam("at", at).with(visitor))
                    .andReturn()
                    .getResponse();
            assertThat(response.getStatus()).as(path).isLessThan(500);
            if (response.getStatus() == 200) {
                pages++;
                String page = response.getContentAsString();
                Stream.concat(
                                POST_FORM
                                        .matcher(page)
                                        .results()
                                        .map(MatchResult::group)
                                        .filter(it -> !it.contains("/sign-out")),
                                LINK.matcher(page)
                                        .results()
                                        .map(it -> it.group(1))
                                        .filter(link -> forms.stream()
                                                .anyMatch(it -> it.matches(PathContainer.parsePath(link)))))
                        .forEach(it ->
                                offered.add((path + " offers " + it).replaceAll("[0-9a-f]{8}-[0-9a-f-]{27}", "{id}")));
            }
        }

        assertThat(pages).isGreaterThan(5);
        assertThat(offered).isEmpty();
    }
}

package org.hito.dashboard.help;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the table of routes to topics. {@code HelpMenusTest} checks that it covers the menus. */
class HelpRoutesTest {

    private final HelpRoutes routes = new HelpRoutes();

    HelpRoutesTest() throws IOException {}

    @Test
    void everyRouteNamesTopicsThatExist() {
        assertThat(routes.routes())
                .isNotEmpty()
                .allSatisfy(route -> assertThat(route.targets())
                        .as(route.pattern())
                        .isNotEmpty()
                        .allMatch(it -> it.guide().topics().contains(it.topic())));
    }

    @Test
    void noRouteIsHiddenByAnEarlierOne() {
        assertThat(routes.routes()).isNotEmpty().allSatisfy(route -> {
            String page = route.pattern().replace("/**", "").replace("*", "1");
            assertThat(routes.topicOf(page, List.of())).as(page).contains(route.urlFor(List.of()));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "/sessions/7, SECRETARY, SECRETARY, session",
        "/sessions/7, ADVISOR, COUNCIL, session",
        "/sessions/7, AUDITOR, COUNCIL, session",
        "/, PROFESSIONAL, DIRECTOR, start",
        "/audit/sample, AUDITOR, AUDITOR, sample"
    })
    void readersGetTheTopicOfTheirRoleOrElseTheFirst(String path, String role, Guide guide, String topic) {
        assertThat(routes.topicOf(path, List.of(role))).contains(guide.path(topic));
    }

    @Test
    void anUnlistedPageHasNoTopic() {
        assertThat(routes.topicOf("/initiatives/7/unlisted", List.of("DIRECTOR")))
                .isEmpty();
    }
}

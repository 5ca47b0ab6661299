package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Follows the menus, and checks that every list begins on the first screen. */
@BrowserTest
@AtDepth(Depth.CI)
class FirstRowIT {

    private static final String ROW = "main :is(tbody tr, .lines > li, .timeline > li):visible";

    /** Lists that do not use the shared table. */
    private static final Pattern OTHER_LISTS = Pattern.compile(
            ".*/(years|results|continuity|council|history|goals|statements|directory|lately|inbox|search|clues)");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void onALaptopTheFirstRowIsWithin400Pixels() {
        assertThat(firstRows("director", 1366, 768, "/inbox", initiative()))
                .hasSizeGreaterThan(30)
                .allSatisfy((page, top) -> assertThat(top).as(page).isLessThanOrEqualTo(400));
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void soIsThatOfAnAuditorsAndAnAdministratorsLists() {
        Map<String, Double> rows = firstRows(
                "auditor", 1366, 768, "/audit/requests", "/audit/imports", "/audit/corrections", "/audit/readers");
        rows.putAll(firstRows("admin", 1366, 768, "/"));

        assertThat(rows)
                .hasSizeGreaterThan(10)
                .allSatisfy((page, top) -> assertThat(top).as(page).isLessThanOrEqualTo(400));
    }

    @Test
    @AtDepth(Depth.THOROUGH)
    void onAPhoneItIsOnTheFirstScreen() {
        assertThat(firstRows("director", 390, 844, "/inbox", initiative()))
                .hasSizeGreaterThan(30)
                .allSatisfy((page, top) -> assertThat(top).as(page).isLessThan(780));
    }

    private Map<String, Double> firstRows(String user, int width, int height, String... starts) {
        Map<String, Double> tops = new TreeMap<>();
        List<String> paths = new ArrayList<>(List.of(starts));
        PlainVisitor crawler = new PlainVisitor(port, as.session(user));
        try (Visitor visitor = Visitor.withSession(port, Screen.DESK, as.session(user))) {
            visitor.page.setViewportSize(width, height);
            for (int next = 0; next < paths.size(); next++) {
                String path = paths.get(next);
                crawler.open(path);
                Stream.of("fold-section", "side-menu")
                        .flatMap(it -> crawler.links(it).stream())
                        .filter(it -> !paths.contains(it))
                        .forEach(paths::add);
                if (!crawler.links("record-list").isEmpty()
                        || OTHER_LISTS.matcher(path).matches()) {
                    Locator rows = visitor.open(path).page.locator(ROW);
                    if (rows.count() > 0) {
                        tops.put(path, rows.first().boundingBox().y);
                    }
                }
            }
        }
        return tops;
    }

    private String initiative() {
        return "/initiatives/"
                + jdbc.queryForObject(
                        "SELECT id FROM initiative WHERE demo AND name = 'Energía Eléctrica'", UUID.class);
    }
}

package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.SelectOption;
import java.util.List;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Browser test steps for the yearly cycle of a running initiative, acting as its director, an adviser and the council.
 * They use only the links on the pages.
 */
final class OperatingYears {

    private static final String COMPLETE = "button[name=_action][value=complete]";
    private static final int MOST_STEPS = 30;

    private final int port;
    private final As as;
    private final JdbcTemplate jdbc;
    private final String path;

    OperatingYears(int port, As as, JdbcTemplate jdbc, String initiative) {
        this.port = port;
        this.as = as;
        this.jdbc = jdbc;
        this.path = "/initiatives/" + initiative;
    }

    /** The director founds the designed advisory council by choosing a firm of the cluster and its representative. */
    void nameAdviser(Visitor director, String name) {
        director.open(path + "/founding").press("main a.btn-primary[href^='/tasks/']");
        director.page.locator("select[name='seats[0].firm']").selectOption(first("seats[0].firm", director));
        director.page.locator("select[name='seats[0].holder']").selectOption(new SelectOption().setLabel(name));
        director.page.locator("select[name='seats[0].post']").selectOption("MANAGER");
        Answers.submit(director, COMPLETE);
    }

    private static String first(String field, Visitor visitor) {
        return String.valueOf(visitor.page
                .locator("select[name='" + field + "']")
                .evaluate("it => [...it.options].find(one => one.value && one.value !== 'LATER').value"));
    }

    /** Completes all of the director's open tasks. The initiative's page leads to the first, and each task to the next. */
    void work(Visitor director) {
        for (int step = 0; step < MOST_STEPS && waits(); step++) {
            if (!director.path().startsWith("/tasks/")) {
                director.open(path).press("main a[href^='/tasks/']");
            }
            Answers.submit(director, COMPLETE);
            if (director.page.locator("#confirmation").count() > 0) {
                director.press("#confirmation button");
            }
        }
        assertThat(waits()).isFalse();
    }

    private boolean waits() {
        return !jdbc.queryForList(
                        "SELECT id FROM inbox_task WHERE initiative = ?::uuid AND state = 'OPEN' AND seat IS NULL",
                        String.class,
                        path.split("/")[2])
                .isEmpty();
    }

    /** An adviser reads the plan on a phone and gives an opinion. */
    void advise(String username) {
        try (Visitor adviser = Visitor.withSession(port, Screen.PHONE, as.session(username))) {
            adviser.open("/inbox").press("main a[href='" + own(username) + "']");
            Answers.submit(adviser, COMPLETE);
        }
    }

    private String own(String username) {
        return "/tasks/"
                + jdbc.queryForObject(
                        "SELECT t.id FROM inbox_task t JOIN council_seat s ON s.id = t.seat JOIN inbox_audience a ON a.task = t.id"
                                + " JOIN person p ON a.key LIKE '%' || p.id WHERE t.initiative = ?::uuid AND t.state = 'OPEN' AND p.username = ?",
                        String.class, path.split("/")[2], username);
    }

    /** The council votes: the chair on a phone, from the start page, and the others with plain form posts. */
    void decide(String vote) {
        String round = "/rounds/"
                + jdbc.queryForObject(
                        "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = ?::uuid AND r.status = 'OPEN'",
                        String.class,
                        path.split("/")[2]);
        for (String member : List.of("council1", "council2", "council4")) {
            PlainVisitor visitor = new PlainVisitor(port, as.session(member)).open(round);
            visitor.send(visitor.form().choose("vote", vote).fill("grounds", "Así lo muestran las cifras"), "");
        }
        try (Visitor chair = Visitor.withSession(port, Screen.PHONE, as.session("chair"))) {
            chair.open(round);
            chair.page.locator("input[name=vote][value=" + vote + "]").check();
            chair.page.locator("#f-grounds").fill("Así lo muestran las cifras");
            chair.press("form:has(input[name=vote]) button.btn-primary");
        }
    }
}

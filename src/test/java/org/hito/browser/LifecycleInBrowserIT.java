package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.runtime.Job;
import org.hito.audit.RecordCheck;
import org.hito.browser.Visitor.Screen;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs an initiative from registration to its regular closing through the pages alone, with the director's forms and the
 * council's votes.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class LifecycleInBrowserIT {

    private static final String NAME = "Aguacate de exportación";
    private static final int MOST_TASKS = 60;

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    Community community;

    @Autowired
    CastBallot castBallot;

    @Autowired
    ManagementService management;

    @Autowired
    MovableClock clock;

    @Autowired
    As as;

    @Autowired
    RecordCheck records;

    /**
     * The creation phases use plain form posts, since the next test covers one phase in a browser. The operating years use a
     * browser.
     */
    @Test
    void initiativeIsRegisteredOperatesForTwoYearsAndCloses() {
        PlainVisitor director = new PlainVisitor(port, as.session("director")).open("/initiatives/new");
        Answers.submit(director, director.form().fill("name", NAME));

        for (int step = 0; step < MOST_TASKS && !"OPERATING".equals(status()); step++) {
            List<String> tasks = tasks(NAME, "AND t.form <> 'name-advisers'");
            if (tasks.isEmpty()) {
                List.of("council1", "council2", "council4", "chair").forEach(this::approve);
            } else {
                director.open("/tasks/" + tasks.get(0));
                Answers.submit(director, director.form());
            }
        }

        assertThat(status()).isEqualTo("OPERATING");
        String id = one("SELECT id::text FROM initiative WHERE name = ?", NAME);
        OperatingYears years = new OperatingYears(port, as, jdbc, id);
        try (Visitor visitor = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            visitor.open("/initiatives/" + id);
            assertThat(visitor.text()).contains("En operación");
            years.nameAdviser(visitor, as.view("advisor1").displayName());
            for (String outcome : List.of("APPROVE", "REJECT")) {
                years.work(visitor);
                years.advise("advisor1");
                years.decide("APPROVE");
                years.work(visitor);
                years.decide(outcome);
            }
            years.work(visitor);
            visitor.open("/initiatives/" + id);
            assertThat(visitor.text()).contains("Cerrada");
        }
        assertThat(status()).isEqualTo("CLOSED");
        assertThat(records.on("/initiatives/" + id))
                .as("records that say otherwise than the trail")
                .isEmpty();
    }

    /** The tasks are done on a phone, with one hand. Time passes by moving the clock. */
    @Test
    void oneConditionIsMetOnAPhoneAndTheOtherLapsesAndReopensItsMilestone() {
        String name = "Cacao de origen";
        try (Visitor director = Visitor.withSession(port, Screen.PLAIN, as.session("director"))) {
            director.open("/initiatives/new");
            director.page.fill("input[name=name]", name);
            Answers.submit(director, "form:has(#form-fields) button.btn-primary");
            for (List<String> tasks = tasks(name); !tasks.isEmpty(); tasks = tasks(name)) {
                director.open("/tasks/" + tasks.get(0));
                Answers.submit(director, "button[name=_action][value=complete]");
            }
        }
        LocalDate due = LocalDate.ofInstant(clock.instant(), TestClock.ZONE).plusDays(40);
        approveOn(name, List.of(new Condition("Firmar el convenio", due), new Condition("Sumar una universidad", due)));

        String task = one(
                "SELECT t.id FROM inbox_task t JOIN council_condition c ON c.id::text = t.business_key WHERE c.text = 'Firmar el convenio' AND t.initiative = (SELECT id FROM initiative WHERE name = ?)",
                name);
        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            director.open("/tasks/" + task);
            director.page.fill("textarea[name=shown]", "El convenio se firmó ayer con las dos entidades.");
            director.page.locator("input[type=file][name=evidence]").setInputFiles(Answers.PDF);
            director.assertNoPageProblems();
            director.press("button[name=_action][value=complete]");
        }
        String met = condition(name, "Firmar el convenio");
        try (Visitor chair = Visitor.withSession(port, Screen.PHONE, as.session("chair"))) {
            chair.open("/inbox");
            chair.press("main a[href='/tasks/"
                    + one("SELECT t.id FROM inbox_task t WHERE t.state = 'OPEN' AND t.business_key = ?", met)
                    + "']");
            assertThat(chair.page.locator("main").textContent()).contains("El convenio se firmó ayer");
            chair.page.locator("input[name=decision][value=MET]").check();
            chair.press("button[name=_action][value=complete]");
            chair.open("/conditions/" + met);
            assertThat(chair.text()).contains("Met", "soporte.pdf");
        }

        String lapsing = condition(name, "Sumar una universidad");
        clock.moveTo(due.plusDays(2).atStartOfDay().toInstant(ZoneOffset.UTC));
        management
                .createJobQuery()
                .timers()
                .duedateLowerThan(Date.from(clock.instant()))
                .processDefinitionKey("condition-follow-up")
                .list()
                .stream()
                .filter(job -> job.getProcessInstanceId()
                        .equals(one("SELECT proc_inst_id_ FROM act_ru_execution WHERE business_key_ = ?", lapsing)))
                .sorted(Comparator.comparing(Job::getDuedate))
                .forEach(job -> management.executeJob(job.getId()));
        clock.release();

        try (Visitor director = Visitor.withSession(port, Screen.PHONE, as.session("director"))) {
            director.open("/conditions/" + lapsing);
            assertThat(director.text()).contains("Lapsed");
            director.open("/initiatives/" + one("SELECT id::text FROM initiative WHERE name = ?", name));
            assertThat(director.text()).contains("Voting open", "submission 2");
            director.assertNoPageProblems();
        }
        assertThat(one(
                        "SELECT m.status || ' ' || m.round FROM initiative_milestone m JOIN initiative i ON i.id = m.initiative WHERE i.name = ? AND m.position = 0",
                        name))
                .isEqualTo("SUBMITTED 2");
    }

    private List<String> tasks(String name) {
        return tasks(name, "");
    }

    private List<String> tasks(String name, String which) {
        return jdbc.queryForList(
                "SELECT t.id FROM inbox_task t JOIN initiative i ON i.id = t.initiative WHERE i.name = ? AND t.state = 'OPEN' AND t.seat IS NULL "
                        + which,
                String.class,
                name);
    }

    private String one(String sql, String of) {
        return String.valueOf(jdbc.queryForObject(sql, String.class, of));
    }

    private String condition(String name, String text) {
        return jdbc.queryForObject(
                "SELECT c.id::text FROM council_condition c JOIN council_item i ON i.id = c.item JOIN initiative n ON n.id = i.initiative WHERE n.name = ? AND c.text = ?",
                String.class,
                name,
                text);
    }

    private void approveOn(String name, List<Condition> conditions) {
        UUID round = UUID.fromString(one(
                "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative WHERE n.name = ? AND r.status = 'OPEN'",
                name));
        for (String member : List.of("chair", "council1", "council2", "council4")) {
            UUID person = UUID.fromString(one("SELECT id::text FROM person WHERE username = ?", member));
            community.run(
                    person,
                    () -> castBallot.execute(
                            round,
                            new BallotContent(Vote.APPROVE_WITH_CONDITIONS, "Con estas condiciones", conditions)));
        }
    }

    private void approve(String username) {
        List<String> open = jdbc.queryForList(
                "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative WHERE n.name = ? AND r.status = 'OPEN'",
                String.class,
                NAME);
        if (open.isEmpty()) {
            return;
        }
        String round = "/rounds/" + open.get(0);
        if (!username.equals("chair")) {
            PlainVisitor member = new PlainVisitor(port, as.session(username)).open(round);
            member.send(member.form().choose("vote", "APPROVE"), "");
            return;
        }
        try (Visitor chair = Visitor.withSession(port, Screen.PLAIN, as.session(username))) {
            chair.open(round);
            chair.page.locator("input[name=vote][value=APPROVE]").check();
            chair.press("form:has(input[name=vote]) button.btn-primary");
        }
    }

    private String status() {
        return String.valueOf(jdbc.queryForObject("SELECT status FROM initiative WHERE name = ?", String.class, NAME));
    }
}

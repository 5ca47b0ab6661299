package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.browser.CoffeeCluster.ACTIONS;
import static org.hito.browser.CoffeeCluster.COMPONENTS;
import static org.hito.browser.CoffeeCluster.FIRMS;
import static org.hito.browser.CoffeeCluster.INSTITUTIONS;
import static org.hito.browser.CoffeeCluster.INSTITUTION_KINDS;
import static org.hito.browser.CoffeeCluster.MARKETS;
import static org.hito.browser.CoffeeCluster.PRODUCTS;
import static org.hito.browser.CoffeeCluster.cells;

import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.SelectOption;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.browser.Visitor.Screen;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Takes a cluster of real size through the four phases and into its first annual plan, in a browser. */
@BrowserTest
@AtDepth(Depth.CI)
class TypeItOnceIT {

    private static final Screen LAPTOP = new Screen("es", ColorScheme.LIGHT, 1366, true);
    private static final String COMPLETE = "button[name=_action][value=complete]";
    private static final int LONGEST_PAGE = 4000;
    private static final int MOST_TASKS = 60;
    private static final String REWORDED = "Preparar a los jóvenes para seguir en el campo";
    private static final List<String> AXES = List.of("INNOVATION", "BUSINESS_DEVELOPMENT", "NETWORKS_COOPERATION");

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @Autowired
    Contributions contributions;

    private final StringBuilder typed = new StringBuilder();
    private final LocalDate today = TestClock.today();
    private Visitor director;

    @Test
    void noFactIsTypedTwiceAndNoFormIsLong() {
        try (Visitor visitor = Visitor.withSession(port, LAPTOP, as.session("director"))) {
            director = visitor;
            String initiative = register(CoffeeCluster.NAME);
            for (int i = 0; i < MOST_TASKS && planned(initiative).isEmpty(); i++) {
                tasks(initiative).stream().findFirst().ifPresentOrElse(this::work, () -> approve(initiative));
            }

            // The last action was moved to the top, and reworded twice.
            assertThat(planned(initiative))
                    .containsExactlyElementsOf(Stream.concat(
                                    Stream.of(REWORDED + ". " + axis(14)),
                                    IntStream.range(0, 14).mapToObj(it -> ACTIONS.get(it) + " " + axis(it)))
                            .toList());
            assertThat(contributions.of(UUID.fromString(initiative)))
                    .filteredOn(it -> it.inKind() == null)
                    .extracting(Contribution::toldBy)
                    .containsExactlyElementsOf(Collections.nCopies(4, "secure-resources"));
            assertThat(answers(initiative, "map-cluster").at("/links/0/from").asString())
                    .isEqualTo("Café tostado y molido");
            assertThat(answers(initiative, "link-beneficiaries").path("beneficiaries"))
                    .hasSize(FIRMS.size());
            assertThat(Stream.of(FIRMS, INSTITUTIONS, PRODUCTS, MARKETS, COMPONENTS, ACTIONS)
                            .flatMap(List::stream))
                    .isNotEmpty()
                    .allSatisfy(fact -> assertThat(typed).containsOnlyOnce(fact));
        }
    }

    @Test
    void twoHundredRowsArePastedReorderedAndCompleted() {
        try (Visitor visitor = Visitor.withSession(port, LAPTOP, as.session("director"))) {
            director = visitor;
            String initiative = register("Talleres de precisión");
            work(tasks(initiative).get(0));
            work(tasks(initiative).get(0));
            director.open("/tasks/" + tasks(initiative).get(0).get("id"));

            paste(
                    "actors[0].name",
                    cells(200, it -> List.of("Taller " + (it + 1), "Colectivo", "Bello", "Maquinaria", "Sí")));
            assertThat(director.page.locator(".hf-questions").innerText()).contains("«Colectivo»", "200 filas");
            director.page.selectOption(".hf-questions select", "FIRM");
            director.press(".hf-questions button");

            moveTo("actors[199]", 1);
            director.page.focus("[name='actors[1].name']");
            director.key("Alt+ArrowDown").key("Alt+ArrowDown");
            assertThat(director.page.evaluate("document.activeElement.name")).isEqualTo("actors[3].name");
            director.page.focus("#f-actors-199 [value^='up:']");
            director.key("Enter").press(COMPLETE);

            JsonNode actors = answers(initiative, "identify-actors").path("actors");
            assertThat(actors.findValuesAsString("name"))
                    .hasSize(200)
                    .startsWith("Taller 200", "Taller 2", "Taller 3", "Taller 1", "Taller 4")
                    .endsWith("Taller 197", "Taller 199", "Taller 198");
            assertThat(actors.findValuesAsString("chainLink")).hasSize(200).containsOnly("MACHINERY");
        }
    }

    @Test
    void aWordTableKeepsItsParagraphsAndOneCellReachesADate() {
        try (Visitor visitor = Visitor.withSession(port, LAPTOP, as.session("director"))) {
            director = visitor;
            director.open("/tasks/" + tasks(register("Miel de páramo")).get(0).get("id"));

            director.paste(
                    "analyses[0].title",
                    "Censo\tCámara\t\tCrece\nExporta",
                    "<table><tr><td><p>Censo</p><td><p>Cámara</p><td><td><p>Crece</p><p>Exporta</p></table>");
            director.paste("analyses[0].published", "31/12/2025");

            assertThat(director.page.locator("#f-analyses .hf-row").count()).isOne();
            assertThat(director.page.inputValue("[name='analyses[0].finding']")).isEqualTo("Crece\nExporta");
            assertThat(director.page.inputValue("[name='analyses[0].published']"))
                    .isEqualTo("2025-12-31");
            director.press("[value='undo:analyses']");
            assertThat(director.page.inputValue("[name='analyses[0].published']"))
                    .isEmpty();
        }
    }

    private String register(String name) {
        director.open("/initiatives/new").page.fill("input[name=name]", name);
        Answers.submit(director, COMPLETE);
        return director.path().substring("/initiatives/".length());
    }

    private void work(Map<String, Object> task) {
        String form = String.valueOf(task.get("form"));
        director.open("/tasks/" + task.get("id"));
        if (write(form)) {
            director.assertNoPageProblems();
        }
        assertThat((Integer) director.page.evaluate("document.documentElement.scrollHeight"))
                .as("the height of " + form)
                .isLessThanOrEqualTo(LONGEST_PAGE);
        assertThat(director.page.locator(".hf-row-more [aria-required=true]").count())
                .as("folded required fields of " + form)
                .isZero();
        Answers.submit(director, COMPLETE);
        if (director.page.locator("#confirmation").count() > 0) {
            director.press("#confirmation button");
        }
        assertThat(director.path()).as(director.text()).doesNotContain(String.valueOf(task.get("id")));
    }

    /** Returns false for a form that gets no content of its own. */
    private boolean write(String form) {
        switch (form) {
            case "identify-actors" -> {
                paste(
                        "actors[0].name",
                        cells(14, it -> List.of(FIRMS.get(it), "Empresa", "Bello", "FINAL_GOODS", "Sí")));
                paste("actors[13].name", cells(6, it -> List.of(INSTITUTIONS.get(it), INSTITUTION_KINDS.get(it))));
            }
            case "record-commitments" -> commitments();
            case "identify-markets" -> {
                director.press("summary:has-text('Productos potenciales')");
                paste("products[0].product", cells(1, it -> List.of(PRODUCTS.get(1), "090111")));
                paste("markets[0].market", cells(3, it -> List.of(MARKETS.get(it))));
            }
            case "formulate-hypothesis" -> {
                director.press("#f-products-folded > summary");
                paste("products[0].product", cells(1, it -> List.of(PRODUCTS.get(0), "Tostadores")));
            }
            case "map-cluster" -> map();
            case "write-narrative" -> carry("segments", MARKETS);
            case "assess-institutions" -> carry("institutions", INSTITUTIONS);
            case "secure-resources" -> {
                assertThat(director.page.locator("#f-cash .hf-origin").count()).isEqualTo(4);
                director.page.fill("[name='cash[0].purpose']", "Funcionamiento de la oficina");
                director.press(".hf-steps li:nth-child(2) a");
                carry("inKind", INSTITUTIONS.subList(2, 4));
            }
            case "design-organisation" ->
                assertThat(director.page.locator("datalist option").count()).isEqualTo(FIRMS.size());
            case "plan-actions" ->
                paste(
                        "actions[0].axis",
                        cells(
                                15,
                                it -> List.of(
                                        axis(it),
                                        ACTIONS.get(it),
                                        "Informe aprobado número " + it,
                                        "Marcela Ríos Duque",
                                        today,
                                        today.plusMonths(1).plusDays(it),
                                        "Empresas atendidas " + it)));
            case "prioritise-activities" -> {
                moveTo("priorities[14]", 1);
                director.page.fill("[name='priorities[0].activity']", REWORDED);
            }
            case "schedule-activities" -> {
                director.page.fill("[name='activities[0].activity']", REWORDED + ".");
                paste(
                        "activities[0].unit",
                        cells(
                                15,
                                it -> List.of(
                                        "empresas", "FIRMS", "0", today, "Registro mercantil", "1.200", "FINAL")));
            }
            case "link-beneficiaries" ->
                director.press("#f-beneficiaries [data-tick-all]").press("[value='carry:beneficiaries']");
            case "plan-year" ->
                assertThat(director.page.locator(".hf-row").count()).isEqualTo(15);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void commitments() {
        carry(
                "commitments",
                Stream.concat(FIRMS.stream().limit(7), INSTITUTIONS.stream().limit(3))
                        .toList());
        paste(
                "commitments[0].kindOfCommitment",
                "Tipo de compromiso\t¿A qué se compromete?\tMonto\t¿Quién lo asumió?\tVigente hasta\r\n"
                        + cells(
                                10,
                                it -> List.of(
                                        it < 4 ? "MONEY" : "KNOW_HOW",
                                        "Apoyar el arranque de la iniciativa durante su primer año, frente " + it,
                                        it < 4 ? "$ 12.000.000" : "",
                                        "Julián Mora Arango",
                                        today.plusYears(1))));
    }

    private void map() {
        carry("components", PRODUCTS);
        paste("components[0].role", cells(2, it -> List.of("OUTPUT", "AS_IS", "HIGH")));
        paste(
                "components[1].name",
                cells(10, it -> List.of(COMPONENTS.get(it), it < 5 ? "INPUT" : "SUPPORT", "AS_IS", "LOW")));
        paste("links[0].strength", cells(15, it -> List.of("HIGH")));
        for (int i = 0; i < 15; i++) {
            choose("links[%d].from".formatted(i), i == 0 ? PRODUCTS.get(0) : COMPONENTS.get(i % 10));
            choose("links[%d].to".formatted(i), i == 0 ? COMPONENTS.get(9) : PRODUCTS.get(i / 10));
        }
        director.page.fill("[name='components[0].name']", "Café tostado y molido");
        director.key("Tab");
        assertThat(director.page
                        .locator("[name='links[0].from'] option:checked")
                        .innerText())
                .isEqualTo("Café tostado y molido");
    }

    private void paste(String field, String text) {
        typed.append(text);
        director.paste(field, text);
    }

    private void choose(String field, String label) {
        director.page.selectOption("[name='" + field + "']", new SelectOption().setLabel(label));
    }

    private void carry(String list, List<String> names) {
        director.page.locator("#f-" + list + " .hf-offers").evaluate("it => it.open = true");
        names.forEach(it -> director.page.check("#f-%s .hf-offered label:has-text('%s')".formatted(list, it)));
        director.press("[value='carry:" + list + "']");
    }

    private void moveTo(String row, int position) {
        director.page.fill("[name='_position." + row + "']", String.valueOf(position));
        director.key("Enter");
    }

    private static String axis(int action) {
        return AXES.get(action % AXES.size());
    }

    private void approve(String initiative) {
        for (String member : List.of("council1", "council2", "council4", "chair")) {
            jdbc.queryForList("""
                            SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item
                            WHERE i.initiative = ?::uuid AND r.status = 'OPEN'
                            """, String.class, initiative).forEach(round -> {
                PlainVisitor voter = new PlainVisitor(port, as.session(member)).open("/rounds/" + round);
                voter.send(voter.form().choose("vote", "APPROVE"), "");
            });
        }
    }

    private List<Map<String, Object>> tasks(String initiative) {
        return jdbc.queryForList("""
                SELECT id, form FROM inbox_task
                WHERE initiative = ?::uuid AND state = 'OPEN' AND seat IS NULL AND form <> 'name-advisers'
                """, initiative);
    }

    /** The actions of the annual plan with their axes. */
    private List<String> planned(String initiative) {
        return answers(initiative, "plan-year")
                .path("actions")
                .valueStream()
                .map(it -> it.path("name").asString() + " " + it.path("axis").asString())
                .toList();
    }

    private JsonNode answers(String initiative, String form) {
        return new JsonMapper()
                .readTree(jdbc
                        .queryForList(
                                "SELECT data FROM inbox_entry WHERE initiative = ?::uuid AND form = ?",
                                String.class,
                                initiative,
                                form)
                        .stream()
                        .findFirst()
                        .orElse("{}"));
    }
}

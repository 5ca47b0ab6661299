package org.hito.audit.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.RecordSample;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.HoldsAndFindings;
import org.hito.audit.RecordCheck;
import org.hito.finance.MoneyFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Forges a value of every compared record type, and expects the alarm and every warning that its declaration implies. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class ForgedRecordWarningsIT {

    /** Keeps constants and ids as they are, and JSON valid, as a forger would. */
    private static final Map<String, String> CHANGES = Map.of(
            "numeric",
            "%s + 1",
            "integer",
            "%s + 1",
            "date",
            "%s - 1",
            "timestamp with time zone",
            "%s - interval '1 second'",
            "boolean",
            "NOT %s",
            "text",
            "regexp_replace(regexp_replace(%s, '([a-z]) ([a-zA-Z])', '\\1 falso \\2'), '^([0-9])[0-8](?![0-9a-f]{6}-)', '\\19')");

    /** For types of which the demonstration has no record with such a value, the forger invents one. */
    private static final Map<String, String> INVENTED = Map.ofEntries(
            Map.entry("agreement", "initiative, 1, 'Acuerdo', requester, started_at FROM request"),
            Map.entry(
                    "assessment-gap",
                    "gen_random_uuid(), initiative, scheme, item, gen_random_uuid() FROM assessment_gap"),
            Map.entry(
                    "expense-assignment",
                    "gen_random_uuid(), initiative, id, 1, NULL, recorded_by, recorded_at FROM finance_movement WHERE recorded_by IS NOT NULL"),
            Map.entry(
                    "late-entry",
                    "gen_random_uuid(), initiative, id, recorded_by, recorded_at FROM finance_movement WHERE recorded_by IS NOT NULL"),
            Map.entry(
                    "peso-value",
                    "gen_random_uuid(), initiative, id, 1, recorded_by, recorded_at FROM finance_movement WHERE recorded_by IS NOT NULL"),
            Map.entry("instance-migration", "id, initiative, 'process', 'source', 1, started_at FROM request"),
            Map.entry(
                    "vote-objection",
                    "gen_random_uuid(), round, seat, person, 'No llamé', cast_at, true FROM council_ballot"),
            Map.entry(
                    "member-question",
                    "r.id, i.id, i.submitter, i.submitted_at, '¿Cuánto?' FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative IS NOT NULL"),
            Map.entry(
                    "representation",
                    "id, 1, initiative, 'Tema', 'Foro', '', '', '', '[]', 'REFUSED', '', '{}', requester, started_at FROM request"),
            Map.entry("request-paper", "q.id, 1, r.item, '[]', q.started_at FROM request q, council_round r"),
            Map.entry(
                    "step-waiver",
                    "id, initiative, 'UserTask_Review', 'Revisar', 'Sin motivo', started_at FROM request"),
            Map.entry("task-group", "gen_random_uuid(), 'legal', 'Jurídica', '{}'"));

    @Autowired
    ApplicationContext context;

    @Autowired
    RecordTypes types;

    @Autowired
    DeclaredComparisons comparisons;

    @Autowired
    RecordCheck check;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MessageSource texts;

    @Value("${spring.datasource.url}")
    String url;

    private final List<String> faults = new ArrayList<>();

    @Test
    void aForgedRecordWarnsWhereverItIsShown() throws Exception {
        HoldsAndFindings.create(mvc, as);
        for (RecordSample sample : RecordSample.all()) {
            if (Set.of("closed-year", "statement").contains(sample.type())) {
                assertThat(sample.prepare(new MoneyFixture(context)).enter().get())
                        .isNotBlank();
            }
        }
        List<RecordType<?>> compared = types.all().stream()
                .filter(it -> it.first(Aspect.Table.class).isPresent()
                        && !comparisons.kinds(it).isEmpty())
                .toList();
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            JdbcTemplate owner = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            owner.execute("SET session_replication_role = replica");
            for (RecordType<?> type : compared) {
                forge(owner, type);
            }
            deleteAnAnswerWithoutInitiative(owner);
        }

        assertThat(compared).hasSizeGreaterThan(50);
        assertThat(faults).isEmpty();
        assertThat(check.compare()).isEmpty();
    }

    private void forge(JdbcTemplate owner, RecordType<?> type) {
        String table = type.table();
        Set<String> kinds = comparisons.kinds(type);
        if (INVENTED.containsKey(type.name())) {
            String row = owner.queryForObject(
                    "INSERT INTO %s SELECT %s LIMIT 1 RETURNING ctid::text".formatted(table, INVENTED.get(type.name())),
                    String.class);
            check.differences(it -> kinds.contains(it.name())).stream()
                    .findFirst()
                    .ifPresentOrElse(
                            it -> expectWarnings(type, it),
                            () -> faults.add(type.name() + ": an invented row was not noticed"));
            owner.update("DELETE FROM %s WHERE ctid = ?::tid".formatted(table), row);
            return;
        }
        for (Map<String, Object> column : owner.queryForList(
                "SELECT quote_ident(column_name) AS name, data_type FROM information_schema.columns WHERE table_schema = 'public' AND table_name = ? AND is_generated = 'NEVER' AND is_identity = 'NO' AND data_type = ANY (?) ORDER BY data_type NOT IN ('numeric', 'text'), ordinal_position",
                table,
                CHANGES.keySet().toArray(String[]::new))) {
            Object name = column.get("name");
            String forged = CHANGES.get(column.get("data_type")).formatted(name);
            for (Map<String, Object> row : owner.queryForList(
                    "SELECT ctid::text, %2$s AS value FROM %1$s WHERE %2$s <> %3$s ORDER BY %2$s DESC LIMIT 2"
                            .formatted(table, name, forged))) {
                String changed = owner.queryForObject(
                        "UPDATE %s SET %s = %s WHERE ctid = ?::tid RETURNING ctid::text".formatted(table, name, forged),
                        String.class,
                        row.get("ctid"));
                Optional<Difference> found = check.differences(it -> kinds.contains(it.name())).stream()
                        .findFirst();
                found.ifPresent(it -> expectWarnings(type, it));
                owner.update(
                        "UPDATE %s SET %s = ? WHERE ctid = ?::tid".formatted(table, name), row.get("value"), changed);
                if (found.isPresent()) {
                    return;
                }
            }
        }
        faults.add(type.name() + ": no forgery was noticed");
    }

    /** With another task id, the logged answer has no row that names its record. */
    private void deleteAnAnswerWithoutInitiative(JdbcTemplate owner) {
        String task = owner.queryForObject(
                "SELECT min(task) FROM inbox_entry WHERE initiative IS NULL AND form = 'answer-finding'", String.class);
        String other = UUID.randomUUID().toString();
        String move = "UPDATE inbox_entry SET task = ? WHERE task = ?";
        RecordType<?> answers = types.all().stream()
                .filter(it -> it.name().equals("answer"))
                .findFirst()
                .orElseThrow();
        owner.update(move, other, task);
        try {
            expectWarnings(
                    answers,
                    check.differences(it -> it.name().equals("answer")).stream()
                            .filter(it -> it.ids().containsValue(task))
                            .findFirst()
                            .orElseThrow());
        } finally {
            owner.update(move, task, other);
        }
    }

    private void expectWarnings(RecordType<?> type, Difference found) {
        if (found.path() == null) {
            faults.add(type.name() + ": no page shows " + found);
            return;
        }
        check.compare();
        String warning = texts.getMessage("portfolio.difference.here.auditor", null, Locale.forLanguageTag("es"));
        expect(type, "/", "href=\"" + found.path() + "\"");
        List<String> pages = new ArrayList<>(List.of(found.path()));
        new AuditStream(found.stream())
                .initiative()
                .ifPresent(id -> type.all(Aspect.InitiativeSection.class)
                        .forEach(it -> pages.add(it.path().replace("{id}", id.toString()))));
        for (String page : pages) {
            expect(type, page, warning);
            if (open("/api" + page).getStatus() == 200) {
                expect(type, "/api" + page, "integrityWarning");
            }
        }
    }

    private void expect(RecordType<?> type, String path, String text) {
        MockHttpServletResponse response = open(path);
        if (response.getStatus() != 200 || !new String(response.getContentAsByteArray(), UTF_8).contains(text)) {
            faults.add("%s: %s (%d) lacks %s".formatted(type.name(), path, response.getStatus(), text));
        }
    }

    private MockHttpServletResponse open(String path) {
        MockHttpServletResponse response = MockMvcTester.create(mvc)
                .perform(get(path.split("#", -1)[0])
                        .with(path.startsWith("/api/") ? as.person("auditor") : as.visitor("auditor"))
                        .header("Accept-Language", "es"))
                .getResponse();
        return response.getRedirectedUrl() == null ? response : open(response.getRedirectedUrl());
    }
}

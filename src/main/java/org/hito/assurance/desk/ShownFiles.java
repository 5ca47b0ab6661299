package org.hito.assurance.desk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.record.SummaryPages;
import org.hito.document.FilePlaces;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Pages that list files: whatever rests on one that was changed says so. For an auditor they are hashed as the page is opened; for others
 * what it lists is looked up once a file is known to differ.
 */
@Component
class ShownFiles implements SummaryPages {

    private static final String UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final Pattern FILE = Pattern.compile(UUID);
    private static final Pattern PART = Pattern.compile("\\{(\\w+)}");

    /** What parts of addresses look like; all others are words. */
    private static final Map<String, String> PARTS = Map.of("id", UUID, "number", "\\d{1,9}");

    /** Whose the thing is that a path begins with: a file that is gone is missed in the history of that initiative. */
    private static final Map<String, String> INITIATIVES = Map.of(
            "initiatives", "SELECT CAST(:id AS uuid)",
            "conditions",
                    "SELECT i.initiative FROM council_condition c JOIN council_item i ON i.id = c.item WHERE c.id = CAST(:id AS uuid)",
            "contributions", "SELECT initiative FROM contribution WHERE id = CAST(:id AS uuid)",
            "charges",
                    "SELECT s.initiative FROM service_delivery d JOIN cluster_service s ON s.id = d.service WHERE d.id = CAST(:id AS uuid)",
            "indicators", "SELECT initiative FROM results_indicator WHERE id = CAST(:id AS uuid)",
            "networks", "SELECT initiative FROM business_network WHERE id = CAST(:id AS uuid)",
            "representations", "SELECT initiative FROM operation_representation WHERE id = CAST(:id AS uuid)",
            "projects", "SELECT initiative FROM project WHERE id = CAST(:id AS uuid)",
            "tasks", "SELECT initiative FROM inbox_task WHERE id = :task",
            "audit", "SELECT CAST(substring(:stream from '^initiative:(%s)$') AS uuid)".formatted(UUID));

    /** @param files texts in which the ids of the files stand */
    private record Page(Pattern path, List<String> parts, String initiative, String files) {

        static Page of(String path, String files) {
            List<String> parts =
                    PART.matcher(path).results().map(it -> it.group(1)).toList();
            String pattern = PART.matcher(path)
                    .replaceAll(it -> Matcher.quoteReplacement(
                            "(?<" + it.group(1) + ">" + PARTS.getOrDefault(it.group(1), "[^/]+") + ")"));
            String initiative = Objects.requireNonNull(INITIATIVES.get(path.split("/", -1)[1]));
            return new Page(Pattern.compile(pattern), parts, initiative, files);
        }
    }

    private static final String REPRESENTATION =
            "SELECT evidence::text FROM operation_representation WHERE id = CAST(:id AS uuid) ORDER BY version DESC LIMIT 1";

    private static final String ENTRY =
            """
            SELECT e.leaf || coalesce(v.data, '') FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
            WHERE e.seq = CAST(:number AS bigint) AND e.stream =\s""";

    private static final String ANSWERS = "SELECT data FROM inbox_entry WHERE initiative = CAST(:id AS uuid)";

    /** What the phase that is asked for says now, and what it said when it was submitted. */
    private static final String DOSSIER = ANSWERS
            + """
             AND business_key = :id AND (:phase = '' OR process = 'phase-' || lower(:phase) OR process NOT LIKE 'phase-%')
            UNION ALL SELECT content FROM creation_dossier WHERE initiative = CAST(:id AS uuid) AND upper(:phase) IN ('', phase)
            """;

    private static final List<Page> PAGES = List.of(
            Page.of("/conditions/{id}", "SELECT evidence FROM council_condition WHERE id = CAST(:id AS uuid)"),
            Page.of(
                    "/contributions/{id}",
                    """
                    SELECT evidence::text FROM contribution WHERE id = CAST(:id AS uuid)
                    UNION ALL SELECT evidence::text FROM contribution_movement WHERE contribution = CAST(:id AS uuid) AND NOT undone
                    """),
            Page.of("/charges/{id}", "SELECT evidence::text FROM service_payment WHERE delivery = CAST(:id AS uuid)"),
            Page.of(
                    "/indicators/{id}",
                    "SELECT evidence::text FROM results_measurement WHERE indicator = CAST(:id AS uuid)"),
            Page.of(
                    "/networks/{id}",
                    "SELECT evidence::text FROM business_network_event WHERE network = CAST(:id AS uuid)"),
            Page.of("/representations/{id}", REPRESENTATION),
            Page.of("/representations/{id}/change", REPRESENTATION),
            Page.of(
                    "/initiatives/{id}/agreement",
                    "SELECT evidence::text FROM operation_signature WHERE initiative = CAST(:id AS uuid)"),
            Page.of(
                    "/initiatives/{id}/arrival",
                    "SELECT files::text FROM creation_arrival_milestone WHERE initiative = CAST(:id AS uuid)"),
            Page.of(
                    "/initiatives/{id}/communications",
                    "SELECT material::text FROM operation_communication WHERE initiative = CAST(:id AS uuid)"),
            Page.of("/initiatives/{id}/dossier", DOSSIER),
            Page.of("/initiatives/{id}/dossier/print", DOSSIER),
            Page.of("/initiatives/{id}/dossier/{form}/correction", ANSWERS + " AND form = :form"),
            Page.of("/initiatives/{id}/map", ANSWERS + " AND form = 'map-cluster'"),
            Page.of("/initiatives/{id}/diagram/{process}/steps/{element}", ANSWERS + " AND element = :element"),
            Page.of(
                    "/projects/{id}/diagram/{process}/steps/{element}",
                    "SELECT data FROM inbox_entry WHERE business_key = :id AND element = :element"),
            Page.of(
                    "/projects/{id}/sheets/{number}",
                    "SELECT content FROM project_sheet WHERE project = CAST(:id AS uuid) AND number = CAST(:number AS integer)"),
            Page.of("/initiatives/{id}/history/{number}", ENTRY + "'initiative:' || :id"),
            Page.of("/audit/streams/{stream}/{number}", ENTRY + ":stream"),
            // what is filled in already, what was sent last, and the condition beside it
            Page.of(
                    "/tasks/{task}",
                    """
                    SELECT data FROM inbox_draft WHERE task = :task
                    UNION ALL SELECT e.data FROM inbox_task t JOIN inbox_entry e ON e.business_key = t.business_key AND e.form = t.form WHERE t.id = :task
                    UNION ALL SELECT c.evidence FROM inbox_task t JOIN council_condition c ON c.id::text = t.business_key WHERE t.id = :task
                    """));

    private final JdbcClient jdbc;

    ShownFiles(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<Summary> summary(String page) {
        return PAGES.stream()
                .flatMap(it -> Optional.of(it.path.matcher(page)).filter(Matcher::matches).stream()
                        .map(found -> summary(it, found)))
                .findFirst();
    }

    private Summary summary(Page page, Matcher found) {
        Map<String, String> parts = new HashMap<>(Map.of("phase", askedPhase()));
        page.parts.forEach(it -> parts.put(it, found.group(it)));
        Set<AuditStream> histories = jdbc.sql(page.initiative).params(parts).query(String.class).list().stream()
                .filter(Objects::nonNull)
                .map(it -> AuditStream.initiative(java.util.UUID.fromString(it)))
                .collect(Collectors.toSet());
        return Summary.listing(histories, FilePlaces.RECORD, () -> files(page, parts));
    }

    private static String askedPhase() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes asked
                ? Objects.requireNonNullElse(asked.getRequest().getParameter("phase"), "")
                : "";
    }

    private Set<String> files(Page page, Map<String, String> parts) {
        return jdbc.sql(page.files).params(parts).query(String.class).list().stream()
                .flatMap(it -> FILE.matcher(it).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }
}

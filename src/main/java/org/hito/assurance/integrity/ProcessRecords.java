package org.hito.assurance.integrity;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.History.EntryRef;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Ids;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.history.HistoryMismatch;
import org.hito.workflow.task.step.TasksOfProcess;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reports where the process engine's history differs from the audit log, so that the diagram and duration pages of the
 * affected steps show a warning.
 */
@Component
public class ProcessRecords implements RecordDeclaration {

    private static final String ALL_TIMES = "/audit/times";
    private static final String ROOT = "root";
    private static final Pattern MODEL_KEY = Pattern.compile("[\\w-]+");

    /** The models whose trees the diagram of an initiative shows. */
    private static final Set<String> OF_INITIATIVE = Set.of("initiative-lifecycle", "operating-year");

    private static final String OF_PROJECT = "project-gating";

    /** @param diagram path of the top diagram of the initiative or project */
    private record Page(String diagram, UUID id, boolean times) {

        private static final Pattern PATH =
                Pattern.compile("(/(?:initiatives|projects)/([0-9a-f-]{36})/diagram)(/times)?(?:/.*)?");

        static Optional<Page> of(String path) {
            Matcher parts = PATH.matcher(path);
            return parts.matches()
                    ? Ids.find(parts.group(2)).map(id -> new Page(parts.group(1), id, parts.group(3) != null))
                    : Optional.empty();
        }

        boolean shows(Difference it) {
            return Difference.PROCESS_KINDS.contains(it.kind())
                    && (times ? it.concerns(AuditStream.initiative(id)) : diagram.equals(it.path()));
        }
    }

    private final HistoryCheck history;
    private final RecordCheck records;
    private final TasksOfProcess tasks;
    private final People people;
    private final JdbcClient jdbc;

    ProcessRecords(HistoryCheck history, RecordCheck records, TasksOfProcess tasks, People people, JdbcClient jdbc) {
        this.history = history;
        this.records = records;
        this.tasks = tasks;
        this.people = people;
        this.jdbc = jdbc;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("process")
                .checkedBy(this::others)
                .rechecks(this::comparesAgain)
                .shownOn(this::summary));
    }

    /** The page that shows the times of all steps of an initiative. */
    static String timesOf(UUID initiative) {
        return "/initiatives/" + initiative + "/diagram/times";
    }

    /** For auditors: since when the steps on this page are proven, if some of them are older than that. */
    public @Nullable Instant provenSince(String page) {
        if (!people.current().has(Role.AUDITOR)) {
            return null;
        }
        return Page.of(page)
                .map(it -> history.provenSince(it.id.toString()))
                .orElseGet(history::provenSince)
                .orElse(null);
    }

    private List<Difference> others(@Nullable String page) {
        return page == null
                ? differences(history.all())
                : Page.of(page).map(this::compare).orElse(List.of());
    }

    private boolean comparesAgain(String page, Difference known) {
        return Page.of(page).filter(it -> it.shows(known)).isPresent();
    }

    private Optional<DisplayedRecords> summary(String page) {
        return page.startsWith(ALL_TIMES)
                ? Optional.of(new DisplayedRecords(Set.of(), Difference.PROCESS_KINDS, it -> true, false))
                : Page.of(page).map(it -> new DisplayedRecords(Set.of(), Difference.PROCESS_KINDS, it::shows, false));
    }

    /** Trees with a known difference are included, because the tables no longer lead to a deleted one. */
    private List<Difference> compare(Page page) {
        Set<String> keys = new HashSet<>(tasks.keysIn(page.id));
        keys.add(page.id.toString());
        List<String> known = records.last().stream()
                .filter(page::shows)
                .map(it -> it.ids().getOrDefault(ROOT, ""))
                .toList();
        return differences(history.of(keys, known)).stream().filter(page::shows).toList();
    }

    private List<Difference> differences(List<HistoryMismatch> mismatches) {
        Map<String, UUID> initiatives = mismatches.isEmpty() ? Map.of() : initiatives(mismatches);
        return mismatches.stream()
                .map(it -> difference(it, initiatives.get(it.tree().businessKey())))
                .toList();
    }

    /** By the business key of a tree, the initiative that it belongs to. */
    private Map<String, UUID> initiatives(List<HistoryMismatch> mismatches) {
        Map<String, UUID> initiatives = new HashMap<>();
        jdbc.sql("""
                        SELECT id::text AS key, id AS initiative FROM initiative WHERE id::text = ANY (:keys)
                        UNION SELECT id::text, initiative FROM project WHERE id::text = ANY (:keys)
                        UNION SELECT business_key, initiative FROM inbox_task WHERE business_key = ANY (:keys) AND initiative IS NOT NULL
                        """)
                .param(
                        "keys",
                        mismatches.stream()
                                .map(it -> it.tree().businessKey())
                                .distinct()
                                .toArray(String[]::new))
                .query(row -> {
                    initiatives.put(row.getString("key"), row.getObject("initiative", UUID.class));
                });
        return initiatives;
    }

    private static Difference difference(HistoryMismatch it, @Nullable UUID initiative) {
        Map<String, String> ids = new LinkedHashMap<>();
        ids.put(ROOT, it.tree().root());
        ids.put("process", it.process());
        ids.put(Difference.MODEL, it.model());
        HistoryMismatch.Step step = it.step();
        if (step != null) {
            ids.put("step", step.id());
            ids.put(Difference.ELEMENT, step.element());
        }
        if (initiative != null) {
            ids.put(Difference.INITIATIVE, initiative.toString());
        }
        AuditStream own = AuditStream.initiativeOrSystem(initiative);
        EntryRef entry = it.entry();
        return new Difference(
                step == null ? Difference.PROCESS_INSTANCE : Difference.PROCESS_STEP,
                ids,
                it.field(),
                it.logged(),
                it.stored(),
                entry == null ? own.name() : entry.stream(),
                entry == null ? 0 : entry.seq(),
                path(it, initiative));
    }

    /** The diagram if the tree has one, or else the times of its model. */
    private static @Nullable String path(HistoryMismatch it, @Nullable UUID initiative) {
        if (initiative != null && it.tree().model().equals(OF_PROJECT)) {
            return "/projects/" + it.tree().businessKey() + "/diagram";
        }
        if (initiative != null && OF_INITIATIVE.contains(it.tree().model())) {
            return "/initiatives/" + initiative + "/diagram";
        }
        return MODEL_KEY.matcher(it.model()).matches()
                ? (initiative == null ? ALL_TIMES : timesOf(initiative)) + "?model=" + it.model()
                : null;
    }
}

package org.hito.project.register;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.project.ProjectAuditEvents;
import org.jspecify.annotations.Nullable;

/** Builds the audit entries about a project. They carry its id and name and go to its initiative's audit log. */
public final class ProjectAuditWriter {

    public static final String RELEASED_AT = "releasedAt";

    /** Makes a comparison expect no rows of a project that was annulled, alone or with its import. */
    public static final Comparison.Amended REMOVALS = new Comparison.Amended(
            List.of(
                    Amendable.annulledOnly("project", "project", ProjectAuditEvents.IMPORT_REVERSED),
                    Amendable.annulledOnly("project", "project", ProjectAuditEvents.ANNULLED)),
            (event, value) -> value);

    private ProjectAuditWriter() {}

    public static AuditEntry of(Project project, String event) {
        return AuditEntry.of(AuditStream.initiative(project.initiative()), event)
                .with("project", project.id().toString())
                .with("name", project.name());
    }

    /** Builds an entry for a change of status, with the project's new state. */
    public static AuditEntry moved(Project project, String event) {
        return of(project, event)
                .with("sentBack", project.recycled())
                .with("heldUntil", Objects.toString(project.heldUntil(), null))
                .with("endedAt", Objects.toString(project.endedAt(), null));
    }

    /** Builds an entry with the project's current budget, deliverables and expected results. */
    public static AuditEntry budgeted(Project project, String event) {
        return of(project, event)
                .with("total", project.budget().total())
                .with("parts", parts(project.budget()))
                .with(RELEASED_AT, releases(project.budget()))
                .with(
                        "deliverables",
                        project.deliverables().stream()
                                .map(ProjectAuditWriter::deliverable)
                                .toList())
                .with(
                        "results",
                        project.results().stream()
                                .map(ProjectAuditWriter::result)
                                .toList())
                .with(
                        "partners",
                        project.partners().stream()
                                .map(it -> Map.of(
                                        "name", it.name(), "kind", it.kind().name(), "part", it.part()))
                                .toList());
    }

    private static Map<String, @Nullable Object> deliverable(Deliverable it) {
        Map<String, @Nullable Object> deliverable = new LinkedHashMap<>();
        deliverable.put("deliverable", it.deliverable());
        deliverable.put("owner", it.owner());
        deliverable.put("startsOn", it.startsOn().toString());
        deliverable.put("dueOn", it.dueOn().toString());
        deliverable.put("status", it.status().name());
        deliverable.put("progress", it.progress());
        deliverable.put("deviation", it.deviation());
        return deliverable;
    }

    private static Map<String, @Nullable Object> result(ExpectedResult it) {
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        result.put("result", it.result());
        result.put("indicator", it.indicator());
        result.put("baseline", it.baseline());
        result.put("target", it.target());
        result.put("measured", it.measured());
        result.put("comment", it.comment());
        return result;
    }

    /** Adds the project's idea to an entry. */
    public static AuditEntry idea(Project project, AuditEntry entry) {
        Idea idea = project.idea();
        return entry.with("summary", idea.summary())
                .with("targetPublic", idea.targetPublic())
                .with("intervention", Objects.toString(idea.intervention(), null))
                .with("bottleneck", idea.bottleneck());
    }

    /** Returns the pledged contributions and their contributors as audit data. */
    public static List<Map<String, Object>> promises(List<PromisedContribution> contributions) {
        return contributions.stream()
                .map(it -> Map.<String, Object>of(
                        "contributor", it.contributor(),
                        "kind", it.kind().name(),
                        "inKind", it.form() == PromisedContribution.Form.IN_KIND,
                        "amount", it.amount(),
                        "description", it.description()))
                .toList();
    }

    /** Returns the release time of each released part. */
    public static List<String> releases(Budget budget) {
        return budget.parts().stream()
                .flatMap(it -> Stream.ofNullable(it.releasedAt()))
                .map(Instant::toString)
                .toList();
    }

    /** Returns the budget parts as audit data: their purpose and whether they were released. */
    public static List<Map<String, @Nullable Object>> parts(Budget budget) {
        return budget.parts().stream().map(ProjectAuditWriter::part).toList();
    }

    private static Map<String, @Nullable Object> part(BudgetPart it) {
        Map<String, @Nullable Object> part = new LinkedHashMap<>();
        part.put("purpose", it.purpose().name());
        part.put("label", it.label());
        part.put("amount", it.amount());
        part.put("released", it.released());
        return part;
    }
}

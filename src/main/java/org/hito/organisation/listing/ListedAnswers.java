package org.hito.organisation.listing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.listing.ParticipantList.Row;
import org.hito.organisation.register.FactsChange;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.answer.FormEntry;

/** All versions of an initiative's lists of participants, seen from one step that has been answered more than once. */
final class ListedAnswers {

    /** @param versions oldest first */
    private record Step(String businessKey, String form, String partOf, List<List<Row>> versions) {

        List<Row> newest() {
            return versions.getLast();
        }

        Stream<Row> allRows() {
            return versions.stream().flatMap(List::stream);
        }
    }

    /** In the order in which they were first answered. */
    private final List<Step> steps;

    private final Step step;
    private final Map<String, UUID> organisations;

    /**
     * @param entries those of the initiative, oldest first
     * @param entry one of them, which names the step
     * @param unsaved versions of that step that follow the stored ones
     * @param resolve finds the organisations that are registered under some names
     */
    ListedAnswers(
            List<FormEntry> entries,
            FormEntry entry,
            List<List<Row>> unsaved,
            Function<List<String>, Map<String, UUID>> resolve) {
        Map<String, Step> byKey = new LinkedHashMap<>();
        for (List<FormEntry> versions : FormEntry.versions(
                entries.stream().filter(it -> ParticipantList.isIn(it.form())).toList())) {
            FormEntry last = versions.getLast();
            // The step's form never showed an imported list, so nobody has removed its rows.
            List<List<Row>> rows = versions.stream()
                    .filter(it -> !it.isImported() || it.equals(last))
                    .map(it -> ParticipantList.rows(it.form(), it.withRowIds()))
                    .toList();
            byKey.put(
                    last.businessKey() + last.form(),
                    new Step(last.businessKey(), last.form(), last.partOf(), new ArrayList<>(rows)));
        }
        steps = List.copyOf(byKey.values());
        step = Objects.requireNonNull(byKey.get(entry.businessKey() + entry.form()));
        step.versions.addAll(unsaved);
        organisations = resolve.apply(
                steps.stream().flatMap(Step::allRows).map(Row::name).distinct().toList());
    }

    Optional<UUID> organisation(String name) {
        return Optional.ofNullable(organisations.get(name));
    }

    /** The rows that the newest version renames. */
    List<RenamedRow> renamedRows() {
        return own(RenamedRow.between(step.versions.get(step.versions.size() - 2), step.newest(), this::identity));
    }

    /** Those that it may have renamed, because their successors have no ids. */
    List<RenamedRow> possiblyRenamedRows() {
        return own(RenamedRow.possible(step.versions.get(step.versions.size() - 2), step.newest(), this::identity));
    }

    /** A row whose organisation an earlier step lists only refers to another one. */
    private List<RenamedRow> own(List<RenamedRow> renamed) {
        Set<Object> earlier = steps.subList(0, steps.indexOf(step)).stream()
                .flatMap(it -> it.newest().stream())
                .map(it -> identity(it.name()))
                .collect(Collectors.toSet());
        return renamed.stream()
                .filter(it -> !earlier.contains(identity(it.was())))
                .toList();
    }

    /** The names that return to the step in new rows, while the row that once had them has another or is gone. */
    List<String> reusedNames() {
        List<Row> previous = step.versions.get(step.versions.size() - 2);
        List<String> renamedBack = RenamedRow.between(previous, step.newest(), this::identity).stream()
                .filter(it -> identity(it.was()).equals(identity(it.now())))
                .map(RenamedRow::now)
                .toList();
        Set<String> earlier = normalised(
                step.versions.subList(0, step.versions.size() - 2).stream().flatMap(List::stream));
        earlier.removeAll(normalised(previous.stream()));
        return step.newest().stream()
                .map(Row::name)
                .filter(it -> earlier.contains(NameNormaliser.of(it)) && !renamedBack.contains(it))
                .toList();
    }

    private static Set<String> normalised(Stream<Row> rows) {
        return rows.map(it -> NameNormaliser.of(it.name())).collect(Collectors.toCollection(HashSet::new));
    }

    private Object identity(String name) {
        UUID organisation = organisations.get(name);
        return organisation == null ? NameNormaliser.of(name) : organisation;
    }

    /** The organisations that a step of this phase or project has listed at any time. */
    List<UUID> everListed() {
        return named(steps.stream()
                .filter(it -> it.businessKey.equals(step.businessKey) && it.partOf.equals(step.partOf))
                .flatMap(Step::allRows));
    }

    /** The rows that name the organisation in the newest answers of all steps. */
    List<Row> rowsOf(UUID organisation) {
        return rowsOf(organisation, step.newest());
    }

    /** How the step's newest version describes each organisation otherwise than its earlier ones did. */
    List<FactsChange> factsChanges() {
        List<FactsChange> changes = new ArrayList<>();
        for (List<Row> version : step.versions.subList(0, step.versions.size() - 1)) {
            for (UUID organisation : named(version.stream().filter(Row::describes))) {
                FactsChange change =
                        new FactsChange(organisation, facts(organisation, version), facts(organisation, step.newest()));
                if (!change.after().isEmpty() && !change.after().equals(change.before())) {
                    changes.add(change);
                }
            }
        }
        return changes.stream().distinct().toList();
    }

    private List<OrganisationFacts> facts(UUID organisation, List<Row> version) {
        return rowsOf(organisation, version).stream()
                .filter(Row::describes)
                .map(Row::facts)
                .toList();
    }

    private List<Row> rowsOf(UUID organisation, List<Row> version) {
        return steps.stream()
                .flatMap(it -> (it.equals(step) ? version : it.newest()).stream())
                .filter(it -> organisation.equals(organisations.get(it.name())))
                .toList();
    }

    private List<UUID> named(Stream<Row> rows) {
        return rows.flatMap(it -> organisation(it.name()).stream()).distinct().toList();
    }
}

package org.hito.onboarding.past;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.ledger.Spendings;
import org.hito.identity.People;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.text.NameNormaliser;
import org.hito.project.imported.ImportedProjects;
import org.hito.project.imported.ImportedProjects.EarlierProject;
import org.hito.project.register.Deliverable;
import org.hito.project.register.EarlierGates;
import org.hito.project.register.Gate;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Projects;
import org.hito.spreadsheet.mapping.Message;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Imports the projects sheet of an initiative's workbook. */
@Component
class ProjectRowsRecorder {

    private static final int WHOLE = 100;

    private final ImportedProjects imported;
    private final Projects projects;
    private final People people;
    private final Amounts amounts;

    ProjectRowsRecorder(ImportedProjects imported, Projects projects, People people, Amounts amounts) {
        this.imported = imported;
        this.projects = projects;
        this.people = people;
        this.amounts = amounts;
    }

    /** Returns the new projects, which wait for {@link #resume}. */
    List<Project> record(HistoricalDataImportRun workbook) {
        UUID initiative = workbook.initiative().id();
        Set<String> stored = projects.names(initiative).values().stream()
                .map(NameNormaliser::of)
                .collect(Collectors.toSet());
        Set<String> listed = new HashSet<>();
        List<Project> added = new ArrayList<>();
        for (HistoricalSheetRow row : workbook.rows(PastSheet.PROJECTS)) {
            String name = row.text("name");
            if (stored.contains(NameNormaliser.of(name))) {
                row.note("ALREADY_STORED", "name");
            } else if (!listed.add(NameNormaliser.of(name))) {
                row.fault("name", Message.of("past.problem.twice"));
            } else {
                read(row, name)
                        .flatMap(it -> workbook.record(row, () -> imported.add(initiative, it)))
                        .ifPresent(added::add);
            }
        }
        workbook.add(added.stream()
                .map(it -> ImportItem.created(ImportedProjects.TYPE, it.id()))
                .toList());
        added.forEach(it -> describe(it, workbook));
        return added;
    }

    void resume(List<Project> added) {
        added.forEach(imported::resume);
    }

    private Optional<EarlierProject> read(HistoricalSheetRow row, String name) {
        Optional<ReachedStage> stage = row.choice("stage", ReachedStage.class);
        Optional<ProjectKind> kind = row.choice("kind", ProjectKind.class);
        Optional<Intervention> intervention = row.choice("intervention", Intervention.class);
        Optional<LocalDate> start = row.beforeArrival("start", row.firstDay("start"));
        BigDecimal budget = row.amount("budget", Spendings.CURRENCY).orElse(BigDecimal.ZERO);
        Optional<BigDecimal> stated = row.amount("released", Spendings.CURRENCY);
        if (!row.isValid()) {
            return Optional.empty();
        }
        Gate passed = stage.orElseThrow().lastPassed();
        BigDecimal released = (passed != null && passed.compareTo(Gate.G2) >= 0
                        ? row.needed("released", stated)
                        : stated)
                .orElse(BigDecimal.ZERO);
        if (released.compareTo(budget) > 0) {
            row.fault("released", Message.of("past.problem.above-budget"));
        } else if (passed == null && released.signum() > 0) {
            row.fault("released", Message.of("past.problem.idea-with-money"));
        }
        String summary = row.text("summary");
        Idea idea = new Idea(
                name,
                kind.orElseThrow(),
                summary.isEmpty() ? name : summary,
                row.text("targetPublic"),
                intervention.orElseThrow(),
                row.text("bottleneck"));
        LocalDate begun = start.orElseThrow();
        return Optional.of(new EarlierProject(
                idea,
                begun,
                passed == null ? null : earlierGates(row, passed, begun),
                budget,
                released,
                deliverables(row, stage.orElseThrow(), name, begun),
                List.of()));
    }

    private static @Nullable EarlierGates earlierGates(HistoricalSheetRow row, Gate passed, LocalDate begun) {
        Optional<LocalDate> day = row.needed("decidedOn", row.beforeArrival("decidedOn", row.day("decidedOn")));
        Optional<String> decider =
                row.needed("decidedBy", Optional.of(row.text("decidedBy")).filter(it -> !it.isEmpty()));
        if (passed == Gate.G4 && day.filter(begun::isAfter).isPresent()) {
            row.fault("decidedOn", Message.of("past.problem.before-start"));
        }
        String minutes = row.text("minutes");
        return day.flatMap(
                        on -> decider.map(by -> new EarlierGates(passed, on, by, minutes.isEmpty() ? null : minutes)))
                .orElse(null);
    }

    /** A project in execution reports on its deliverable, which is the project itself unless the row names one. */
    private List<Deliverable> deliverables(HistoricalSheetRow row, ReachedStage stage, String name, LocalDate begun) {
        Optional<LocalDate> end = stage == ReachedStage.EXECUTION ? row.needed("end", row.day("end")) : row.day("end");
        if (end.filter(begun::isAfter).isPresent()) {
            row.fault("end", Message.of("past.problem.before-start"));
        }
        String deliverable = row.text("deliverable");
        String owner = row.text("owner");
        boolean done = stage.compareTo(ReachedStage.CLOSING) >= 0;
        int progress = row.percent("progress").orElse(0);
        return end
                .map(it -> new Deliverable(
                        deliverable.isEmpty() ? name : deliverable,
                        owner.isEmpty() ? people.current().displayName() : owner,
                        begun,
                        it,
                        done ? Deliverable.Status.DONE : Deliverable.Status.IN_PROGRESS,
                        done ? WHOLE : progress,
                        null))
                .stream()
                .toList();
    }

    private void describe(Project project, HistoricalDataImportRun workbook) {
        EarlierGates earlier = project.earlier();
        if (earlier != null) {
            workbook.decided(
                    "past.decision.project",
                    project.name(),
                    earlier.gate(),
                    earlier.decidedBy(),
                    earlier.decidedOn(),
                    amounts.of(project.budget().released(), Spendings.CURRENCY),
                    amounts.of(project.budget().total(), Spendings.CURRENCY));
        }
    }
}

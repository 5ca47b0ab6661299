package org.hito.briefing.brief;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundList;
import org.hito.project.document.ProjectView;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectSheet;
import org.hito.project.register.ProjectSheets;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Extracts the facts for a council member's voting brief from the description of a project that is submitted for
 * approval. The text put to the vote already states the budget and the contributions.
 */
@Component
class ProjectReader implements SubmissionReader {

    private final ProjectAccess access;
    private final ProjectSheets sheets;
    private final JsonMapper json;
    private final BriefTexts texts;
    private final RoundList rounds;

    ProjectReader(ProjectAccess access, ProjectSheets sheets, JsonMapper json, BriefTexts texts, RoundList rounds) {
        this.access = access;
        this.sheets = sheets;
        this.json = json;
        this.texts = texts;
        this.rounds = rounds;
    }

    @Override
    public ItemKind kind() {
        return ItemKind.PROJECT;
    }

    @Override
    public Optional<Facts> read(Item item, UUID initiative) {
        UUID project = item.project();
        if (project == null) {
            return Optional.empty();
        }
        access.visible(project);
        List<ProjectSheet> all = sheets.of(project);
        return all.stream()
                .filter(it -> item.id().equals(it.item()))
                .findFirst()
                .map(sheet -> {
                    ProjectView view = view(sheet);
                    return new Facts(
                            amounts(view),
                            List.of(),
                            SubmissionReader.outdated(view.steps()),
                            Stream.of(
                                            warnings(sheet),
                                            risks(view),
                                            texts
                                                    .risks(json.readTree(sheet.content())
                                                            .path("risks"))
                                                    .stream())
                                    .flatMap(it -> it)
                                    .toList(),
                            it -> project.equals(it.project()),
                            previous(sheet, all),
                            List.of(funding(view)));
                });
    }

    private @Nullable Previous previous(ProjectSheet sheet, List<ProjectSheet> all) {
        return all.stream()
                .filter(it -> it.item() != null && it.gate() == sheet.gate() && it.number() < sheet.number())
                .filter(it -> rounds.isDecided(Objects.requireNonNull(it.item())))
                .max(Comparator.comparingInt(ProjectSheet::number))
                .map(it -> Previous.of(Objects.requireNonNull(it.item()), values(it), values(sheet), List.of()))
                .orElse(null);
    }

    private List<Line> amounts(ProjectView project) {
        return List.of(
                Line.of(
                        texts.get("project.money.total"),
                        texts.pesos(project.budget().total())),
                Line.of(
                        texts.get("project.money.spent"),
                        texts.pesos(project.budget().spent())));
    }

    private Brief.Chart funding(ProjectView project) {
        Stream<Brief.Bar> pledges = each(project.contributions())
                .filter(it -> "COP".equals(it.currency()))
                .map(it -> texts.bar(it.contributor(), it.standing(), it.currency()))
                .sorted(Comparator.comparingDouble(it -> -it.value()));
        Brief.Bar budget =
                texts.bar(texts.get("project.money.total"), project.budget().total(), "COP");
        return new Brief.Chart(
                texts.get("brief.chart.funding"),
                Stream.concat(Stream.of(budget), pledges).toList(),
                0);
    }

    private Stream<Line> warnings(ProjectSheet sheet) {
        return json.readTree(sheet.content())
                .path("warnings")
                .valueStream()
                .map(it -> Line.of("", texts.get("gate.warning." + it.asString())));
    }

    private Stream<Line> risks(ProjectView project) {
        return Stream.concat(
                each(project.unmet()).map(it -> Line.of(texts.get("brief.unmet"), it)),
                each(project.flags())
                        .map(it -> new Line("", it.flag(), texts.labelled("creation.dossier.answer", it.answer()))));
    }

    private LabelledValues values(ProjectSheet sheet) {
        ProjectView project = view(sheet);
        LabelledValues values = new LabelledValues();
        values.add(texts.get("brief.field.name"), project.name());
        values.add(texts.get("project.kind"), texts.get("ProjectKind." + project.kind()));
        values.add(texts.get("project.idea"), project.summary());
        values.add(texts.get("project.objective"), project.objective());
        values.add(texts.get("project.bottleneck"), project.bottleneck());
        values.add(texts.get("project.targetPublic"), project.targetPublic());
        Optional.ofNullable(project.intervention())
                .ifPresent(it -> values.add(texts.get("project.intervention"), texts.get("Intervention." + it)));
        values.add(texts.get("project.screening"), project.findings());
        values.add(texts.get("project.score"), Objects.toString(project.score(), ""));
        values.add(
                texts.get("project.money.total"), texts.pesos(project.budget().total()));
        addTables(values, project);
        json.readTree(sheet.content())
                .path("documents")
                .forEach(it -> values.addRow(
                        texts.get("pack.documents"),
                        it.path("name").asString(""),
                        "SHA-256 " + it.path("sha256").asString("")));
        return values;
    }

    private void addTables(LabelledValues values, ProjectView project) {
        each(project.parts())
                .forEach(it -> values.addRow(
                        texts.get("project.money.parts"),
                        Objects.requireNonNullElse(it.label(), texts.get("project.part." + it.purpose())),
                        texts.pesos(it.amount())));
        each(project.contributions())
                .forEach(it -> values.addRow(
                        texts.get("project.contributions"),
                        it.contributor(),
                        texts.money(it.standing(), it.currency()),
                        Objects.toString(it.description(), ""),
                        texts.get("ContributionStatus." + it.status())));
        each(project.applications())
                .forEach(it -> values.addRow(
                        texts.get("funding.applications"),
                        it.contributor(),
                        texts.money(it.amount(), it.currency()),
                        it.description(),
                        texts.day(it.decisionDue())));
        each(project.partners())
                .forEach(
                        it -> values.addRow(texts.get("project.partners"), it.name(), Objects.toString(it.part(), "")));
        each(project.deliverables())
                .forEach(it -> values.addRow(
                        texts.get("project.deliverables"),
                        it.deliverable(),
                        it.owner(),
                        texts.get("operation.from-to", texts.day(it.startsOn()), texts.day(it.dueOn()))));
        each(project.results())
                .forEach(it -> values.addRow(
                        texts.get("project.results"),
                        it.result(),
                        it.indicator(),
                        texts.labelled("project.baseline", texts.number(it.baseline())),
                        texts.labelled("project.target", texts.number(it.target()))));
    }

    private ProjectView view(ProjectSheet sheet) {
        return json.readValue(sheet.content(), ProjectView.class);
    }

    /** Sheets frozen by earlier releases lack some lists. */
    private static <T> Stream<T> each(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }
}

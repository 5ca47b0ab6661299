package org.hito.project.portfolio.web;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.hito.project.portfolio.Portfolio;
import org.hito.project.portfolio.PortfolioRow;
import org.hito.project.portfolio.PortfolioRow.Details;
import org.hito.project.portfolio.PortfolioRow.Funding;
import org.hito.project.portfolio.ProjectSharing;
import org.hito.project.portfolio.ShareExistingProjects;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.web.ProjectQuery;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The projects of the community and of one initiative, as a table or a board. One stage is always a table. */
@Controller
class ProjectPages {

    private static final int GROUPS = 20;

    private final Portfolio portfolio;
    private final ProjectSharing sharing;
    private final Commands commands;
    private final ProjectAccess access;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Lists lists;
    private final ClosureOutcomes outcomes;

    ProjectPages(
            Portfolio portfolio,
            ProjectSharing sharing,
            Commands commands,
            ProjectAccess access,
            InitiativeFrames frames,
            Initiatives initiatives,
            Lists lists,
            ClosureOutcomes outcomes) {
        this.portfolio = portfolio;
        this.sharing = sharing;
        this.commands = commands;
        this.access = access;
        this.frames = frames;
        this.initiatives = initiatives;
        this.lists = lists;
        this.outcomes = outcomes;
    }

    @GetMapping("/projects")
    String all(
            ProjectQuery asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(defaultValue = "") String view,
            @RequestParam(required = false) @Nullable String groupsAfter,
            Model model) {
        InitiativeChoice homes = portfolio.initiativeChoices(
                asked.filter().map(ProjectFilter::initiative).orElse(null), called);
        Optional<String> chosen = homes.urlOfSingleMatch("/projects");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        show(asked, homes, view.equals("board"), model);
        model.addAttribute("myGroups", access.myGroups(groupsAfter, GROUPS));
        return "project/projects";
    }

    @GetMapping("/initiatives/{id}/projects")
    String ofInitiative(
            @PathVariable String id, ProjectQuery asked, @RequestParam(defaultValue = "") String view, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("onlyOwnGroups", access.seesOnlyOwnGroups(initiative));
        Initiative owner = initiatives.get(initiative);
        model.addAttribute("mayPropose", access.permissionToPropose(owner).isGranted());
        model.addAttribute(
                "unanswered",
                commands.permits(ShareExistingProjects.class, owner)
                        ? sharing.unanswered(initiative).size()
                        : 0);
        show(asked.of(id), null, !view.equals("table"), model);
        return "project/of-initiative";
    }

    /** @param homes null inside an initiative */
    private void show(ProjectQuery query, @Nullable InitiativeChoice homes, boolean asBoard, Model model) {
        Optional<ProjectFilter> filter = query.filter();
        RecordList<PortfolioRow> table = filter.map(
                        it -> lists.of("projects", portfolio.source(it).with(this::preloadOutcomes)))
                .orElseGet(() -> lists.of("projects", List.of()));
        columns(table, homes != null);
        figures(table, filter.map(ProjectFilter::initiative).isPresent());
        if (homes != null) {
            homes.addTo(table);
        }
        table.filter(PageFilter.select("kind", "project.kind", ProjectKind.values(), "ProjectKind"))
                .filter(PageFilter.select("status", "project.status", ProjectStatus.values(), "ProjectStatus"));
        int others = filter.map(it -> portfolio.countOthers(it.initiative())).orElse(0);
        model.addAttribute("asked", query);
        model.addAttribute("others", others);
        List<PortfolioRow> rows;
        if (asBoard && filter.isPresent() && filter.get().stage() == null) {
            table.addFiltersTo(model);
            List<Portfolio.BoardColumn> columns = portfolio.board(filter.get());
            model.addAttribute("columns", columns);
            rows = columns.stream().flatMap(it -> it.cards().stream()).toList();
        } else {
            table.filter(PageFilter.select("stage", "project.stage", ProjectStage.values(), "ProjectStage"))
                    .empty(
                            "flag-3",
                            homes == null ? "project.list.none" : "project.list.none.own",
                            "project.list.none.text");
            if (others > 0) {
                table.empty("project.list.none.shared");
            }
            rows = table.addTo(model).items();
        }
        model.addAttribute(
                "opened",
                rows.stream()
                        .filter(it -> it.details() != null)
                        .map(PortfolioRow::id)
                        .toList());
    }

    private List<PortfolioRow> preloadOutcomes(List<PortfolioRow> projects) {
        outcomes.preload(projects.stream().map(PortfolioRow::initiative).toList());
        return projects;
    }

    private static void columns(RecordList<PortfolioRow> table, boolean acrossInitiatives) {
        table.text("reference", detail(Details::reference))
                .sql("details_reference")
                .searched()
                .exportOnly();
        table.text("name", PortfolioRow::name)
                .heading("project.name")
                .sql("name")
                .searched()
                .link(PortfolioRow::page)
                .note(it -> Stream.of(
                                detail(Details::reference).apply(it), acrossInitiatives ? it.initiativeName() : null)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(" · ")))
                .note(it -> it.trial() ? Exclusion.TRIAL : null);
        table.text("initiative", PortfolioRow::initiativeName).exportOnly();
        table.label("kind", ProjectKind.class, PortfolioRow::kind).exportOnly();
        table.label("stage", ProjectStage.class, PortfolioRow::stage)
                .sql("stage")
                .note(it -> it.stage() == ProjectStage.CLOSED
                        ? null
                        : detail(known -> known.gate().name()).apply(it));
        table.label("status", ProjectStatus.class, PortfolioRow::status)
                .sql("status")
                .drawnBy("project/board :: statusCell");
    }

    /** @param ofOneInitiative if not, the totals leave out trials */
    private static void figures(RecordList<PortfolioRow> table, boolean ofOneInitiative) {
        Column<PortfolioRow> budget =
                table.number("budget", PortfolioRow::budget).sql("budget");
        table.number("released", detail(Details::released)).exportOnly();
        table.number("spent-cop", detail(Details::spent)).exportOnly();
        table.time("proposed", detail(Details::proposedAt)).exportOnly();
        List.of(
                        budget,
                        table.number("pledged-cop", funding(Funding::pledged)).sql("funding_pledged"),
                        table.number("applied-cop", funding(Funding::applied)).sql("funding_applied"),
                        table.number("to-finance", funding(Funding::toFinance)).sql("funding_to_finance"))
                .forEach(it ->
                        it.totalOf(row -> ofOneInitiative || !row.trial(), ofOneInitiative ? "true" : "NOT trial"));
        table.number("gate-score", PortfolioRow::score).sql("score").note(it -> Objects.toString(it.scoreGate(), null));
        table.text("score-gate", it -> Objects.toString(it.scoreGate(), null)).exportOnly();
        table.flag("summary-shared", PortfolioRow::shared).sql("shared").filter("shared");
    }

    private static <V> Function<PortfolioRow, @Nullable V> detail(Function<Details, V> value) {
        return row -> Optional.ofNullable(row.details()).map(value).orElse(null);
    }

    private static Function<PortfolioRow, @Nullable BigDecimal> funding(Function<Funding, BigDecimal> value) {
        return row -> Optional.ofNullable(row.funding()).map(value).orElse(null);
    }
}

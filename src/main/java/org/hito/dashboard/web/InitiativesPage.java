package org.hito.dashboard.web;

import java.util.List;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.web.InitiativeRows.Line;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.list.InitiativeList.Filter;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.PagedSource;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of initiatives as a table. {@code /cockpit} shows the same list as a timeline. */
@Controller
class InitiativesPage {

    private final InitiativeList initiatives;
    private final InitiativeRows rows;
    private final People people;
    private final Lists lists;

    InitiativesPage(InitiativeList initiatives, InitiativeRows rows, People people, Lists lists) {
        this.initiatives = initiatives;
        this.rows = rows;
        this.people = people;
        this.lists = lists;
    }

    @GetMapping("/initiatives")
    String initiatives(
            InitiativeFilterParams filterParams, @RequestParam(defaultValue = "false") boolean annulled, Model model) {
        boolean namesOnly = initiatives.showsOnlyNames();
        RecordList<Line> list =
                lists.of("initiatives", source(filterParams.toFilter().onlyAnnulled(annulled)));
        columns(list, namesOnly);
        InitiativeFilterParams.addFieldsTo(list);
        list.filter(PageFilter.checkbox("annulled", "initiative.list.annulled"))
                .empty(
                        "flag-3",
                        "portfolio.initiatives.empty.title",
                        people.current().has(Role.DIRECTOR)
                                ? "portfolio.initiatives.empty.director"
                                : "portfolio.initiatives.empty.text");
        model.addAttribute("namesOnly", !list.addTo(model).isBlank() && namesOnly);
        return "dashboard/initiatives";
    }

    private PagedSource<Line> source(Filter filter) {
        return new PagedSource<Line>(
                        (after, limit) -> initiatives.page(filter, after, limit).map(Line::unrated))
                .completing(
                        "status",
                        lines -> rows.withOutlook(lines.stream().map(Line::row).toList()));
    }

    /** A value that the reader may not see is absent, so the order does not reveal it either. */
    private static void columns(RecordList<Line> list, boolean namesOnly) {
        list.text("reference", it -> it.row().reference()).exportOnly();
        list.text("name", it -> it.row().name())
                .heading("portfolio.cockpit.initiative")
                .link(it -> it.row().whole() ? "/initiatives/" + it.row().id() : null)
                .drawnBy("dashboard/initiatives :: reference");
        Column<Line> stage = list.status(
                        "stage",
                        InitiativeStatus.class,
                        it -> it.row().whole() ? it.row().status() : null)
                .drawnBy("dashboard/initiatives :: stage");
        Column<Line> phase = list.label(
                        "phase", Phase.class, it -> it.row().whole() ? it.row().phase() : null)
                .drawnBy("dashboard/initiatives :: phase");
        Column<Line> launch =
                list.date("launch", Line::launch).heading("forecast.launch").drawnBy("dashboard/initiatives :: launch");
        Column<Line> director = list.text(
                        "director",
                        it -> it.row().whole() ? it.row().leader() : null,
                        InitiativeList.DirectorNames::director)
                .drawnBy("dashboard/initiatives :: director");
        Column<Line> status = list.label("status", Level.class, it -> it.health() == null ? null : it.level())
                .labels("health.level")
                .drawnBy("dashboard/initiatives :: health");
        list.text(
                        "reasons",
                        it -> it.health(),
                        it -> it.reasons().stream().map(Health.Reason::text).toList())
                .exportOnly();
        if (namesOnly) {
            List.of(stage, phase, launch, status).forEach(Column::exportOnly);
            director.unsorted();
        }
    }
}

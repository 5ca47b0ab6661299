package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Optional;
import org.hito.command.Target;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionList;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.process.ConveneWarnings;
import org.hito.council.session.process.RecordAttendance;
import org.hito.council.session.process.RecordShowOfHands;
import org.hito.council.session.team.TeamAgenda;
import org.hito.council.session.team.TeamAgendas;
import org.hito.form.FormDefinition;
import org.hito.form.FormSchema;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** Reads sessions and the forms of their commands. Ballots are cast on the rounds that the agenda links to. */
@RestController
@RequestMapping("/api/sessions")
class SessionApi {

    /** The form of a command, with its initial data. */
    @Schema(name = "FormOfAct")
    record CommandFormView(
            @Schema(implementation = FormDefinition.class) ObjectNode schema, ObjectNode data) {

        static CommandFormView of(FormSchema schema, ObjectNode data) {
            return new CommandFormView(schema.json(), data);
        }
    }

    record Warnings(List<String> warnings) {}

    private final SessionAccess access;
    private final SessionList list;
    private final SessionViews views;
    private final ConveneWarnings warnings;
    private final RecordAttendance attendance;
    private final PointContext.Loader points;
    private final RecordShowOfHands hands;
    private final TeamAgendas teamAgendas;

    SessionApi(
            SessionAccess access,
            SessionList list,
            SessionViews views,
            ConveneWarnings warnings,
            RecordAttendance attendance,
            RecordShowOfHands hands,
            PointContext.Loader points,
            TeamAgendas teamAgendas) {
        this.access = access;
        this.list = list;
        this.views = views;
        this.warnings = warnings;
        this.attendance = attendance;
        this.hands = hands;
        this.points = points;
        this.teamAgendas = teamAgendas;
    }

    @GetMapping
    @Operation(summary = "List sessions, latest first")
    PageOf<SessionView> list(
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        Optional<Ids.Filter> ofBody = Ids.filter(body);
        SessionStatus wanted = EnumParser.ofNullable(SessionStatus.values(), status);
        if (ofBody.isEmpty()) {
            return PageOf.empty();
        }
        return list.page(new SessionList.Filter(ofBody.get().id(), wanted), after, rows)
                .with(views::of);
    }

    @TodayOnly
    @GetMapping("/warnings")
    @Operation(summary = "Check a proposed session date for scheduling warnings")
    Warnings warnings(
            @RequestParam String body,
            @RequestParam(required = false) @Nullable String date,
            @RequestParam(required = false) @Nullable String time) {
        return new Warnings(warnings.of(Ids.of(body), date, time));
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a session with its agenda")
    SessionView session(@PathVariable String id) {
        return views.of(seen(id));
    }

    @GetMapping("/{id}/my-items")
    @Operation(
            summary = "Read a session's date and place, and the items of my teams",
            description = "For a team with a matter on the agenda. Anybody else gets 404.")
    TeamAgenda myItems(@PathVariable String id) {
        return teamAgendas.find(Ids.of(id)).orElseThrow(() -> new NotFound("problem.session-not-found"));
    }

    @GetMapping("/{id}/attendance")
    @Operation(summary = "Get the attendance form of a session")
    CommandFormView attendance(@PathVariable String id) {
        RecordAttendance.Form form = attendance.form(seen(id));
        return CommandFormView.of(form.schema(), form.data());
    }

    @GetMapping("/{id}/items/{number}/show-of-hands")
    @Operation(summary = "Get the form for a show of hands")
    CommandFormView hands(@PathVariable String id, @PathVariable String number) {
        PointContext context = points.find(Target.of(Ids.of(id)).with("number", number));
        hands.permission(context).require();
        RecordShowOfHands.HandsForm form = hands.form(context);
        return CommandFormView.of(form.schema(), form.data());
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}

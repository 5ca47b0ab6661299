package org.hito.council.decision.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.ShareDecision;
import org.hito.council.decision.SharedDecisions;
import org.hito.council.decision.VotingRecordQuery;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the decision register and members' voting records. */
@RestController
class DecisionApi {

    private final DecisionRegister register;
    private final DecisionViews views;
    private final DecisionExport export;
    private final VotingRecordQuery votingRecordQuery;
    private final MemberViews memberViews;
    private final ShareDecision share;
    private final SharedDecisions shared;

    DecisionApi(
            DecisionRegister register,
            DecisionViews views,
            DecisionExport export,
            VotingRecordQuery votingRecordQuery,
            MemberViews memberViews,
            ShareDecision share,
            SharedDecisions shared) {
        this.register = register;
        this.views = views;
        this.export = export;
        this.votingRecordQuery = votingRecordQuery;
        this.memberViews = memberViews;
        this.share = share;
        this.shared = shared;
    }

    @GetMapping("/api/decisions")
    @Operation(
            summary = "List decisions, newest first",
            description = "`from` and `to` are inclusive dates. `review` is DUE or PLANNED.")
    PageOf<DecisionView> list(
            @ParameterObject @ModelAttribute DecisionQuery asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return register.page(asked.filter(), after, PageLimit.of(limit)).with(views::of);
    }

    @TodayOnly
    @GetMapping("/api/decisions/export")
    @ExpensiveExport
    @Operation(
            summary = "Export decisions as CSV or PDF",
            description = "The CSV file has all matching decisions. The PDF has the newest 500.")
    @ApiResponse(
            responseCode = "200",
            description = "The decisions in the requested format",
            content = {@Content(mediaType = "text/csv"), @Content(mediaType = "application/pdf")})
    void export(
            @RequestParam(defaultValue = "csv") String format,
            @ParameterObject @ModelAttribute DecisionQuery asked,
            HttpServletResponse response)
            throws IOException {
        export.write(format, asked, response);
    }

    @GetMapping("/api/decisions/{id}")
    @Operation(summary = "Read a decision", description = "A decision has the id of the round that made it.")
    DecisionView decision(@PathVariable String id) {
        return views.of(register.visible(of(id)));
    }

    @GetMapping("/api/decisions/{id}/teams")
    @Operation(summary = "List the teams that were told of a decision, and those that the chair can add")
    ShareDecision.DecisionTeams teams(@PathVariable String id) {
        return share.teams(register.visible(of(id)).id());
    }

    @GetMapping("/api/decisions/{id}/summary")
    @Operation(
            summary = "Read the text and outcome of a decision that my team was told of",
            description = "Anybody else gets 404.")
    SharedDecisions.SharedDecision summary(@PathVariable String id) {
        return shared.visible(of(id));
    }

    @GetMapping("/api/bodies/{id}/members")
    @Operation(
            summary = "Read each member's participation in the votes of a body",
            description = "For the body's chair and auditors.")
    List<MemberView> members(@PathVariable String id) {
        return memberViews.of(votingRecordQuery.of(Ids.of(id, "problem.body-not-found")));
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.decision-not-found");
    }
}

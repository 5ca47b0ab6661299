package org.hito.dashboard.timeline.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.dashboard.MilestoneSlippage;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.timeline.Timeline;
import org.hito.dashboard.timeline.Timeline.Line;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList.Filter;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the timeline of the current user's initiatives. */
@RestController
class PortfolioApi {

    @Schema(name = "NamedInitiative")
    record NamedJson(UUID id, String name) {}

    /**
     * @param expected the middle of {@code forecast}. Both are null if the milestone is reached or cannot be forecast
     * @param decided null until a council has approved it
     * @param firstPlanned the date in the original plan
     * @param movedBy working days from the original to the current planned date; negative if it was brought forward
     * @param broughtIn whether it was decided before the initiative was imported
     * @param undocumented whether it has no record of its own. Its dates are then null
     */
    @Schema(name = "StationJson")
    record MilestoneForecastJson(
            Phase phase,
            @Nullable LocalDate planned,
            @Nullable LocalDate expected,
            @Nullable Instant decided,
            @Nullable LocalDate firstPlanned,
            int movedBy,
            boolean broughtIn,
            boolean undocumented,
            @Nullable DayRange forecast) {}

    /**
     * @param who the names of those who can do it
     * @param due the deadline, or null
     */
    @Schema(name = "WaitingJson")
    record PendingWorkJson(
            String what,
            List<String> who,
            Instant since,
            @Nullable Instant due) {}

    /** @param next the time of the next session, or null if none is convened */
    record CouncilJson(UUID id, String name, @Nullable Instant next) {}

    /**
     * @param lateBy the delay in working days; 0 if it is not late
     * @param council the deciding council, or null
     */
    record PortfolioJson(
            NamedJson initiative,
            InitiativeStatus status,
            @Nullable Phase phase,
            int lateBy,
            List<MilestoneForecastJson> milestones,
            List<PendingWorkJson> waitingFor,
            @Nullable CouncilJson council,
            Health health,
            Outlook.Launch launch) {}

    private final Timeline timeline;
    private final MilestoneSlippage milestoneSlippage;

    PortfolioApi(Timeline timeline, MilestoneSlippage milestoneSlippage) {
        this.timeline = timeline;
        this.milestoneSlippage = milestoneSlippage;
    }

    @GetMapping("/api/portfolio")
    @Operation(summary = "List initiatives with their status, pending work and expected dates")
    PageOf<PortfolioJson> portfolio(
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable String q,
            @RequestParam(defaultValue = "false") boolean late,
            @RequestParam(defaultValue = "false") boolean mine,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        Filter filter = new Filter(
                EnumParser.ofNullable(InitiativeStatus.values(), status),
                EnumParser.ofNullable(Phase.values(), phase),
                q,
                late,
                mine);
        return timeline.page(filter, after, PageLimit.of(limit), Timeline.Pending.ALL)
                .map(this::json);
    }

    private PortfolioJson json(Line line) {
        return new PortfolioJson(
                new NamedJson(line.initiative().id(), line.initiative().name()),
                line.initiative().status(),
                line.initiative().phase(),
                line.lateBy(),
                line.outlook().milestones().stream()
                        .map(it -> forecastJson(
                                it,
                                milestoneSlippage.of(
                                        line.initiative(), it.milestone().phase())))
                        .toList(),
                line.waiting().stream()
                        .map(it -> new PendingWorkJson(it.what(), it.who(), it.since(), it.due()))
                        .toList(),
                council(line.council()),
                line.health(),
                line.outlook().launch());
    }

    private static MilestoneForecastJson forecastJson(MilestoneForecast it, Move move) {
        if (it.milestone().undocumented()) {
            return new MilestoneForecastJson(it.milestone().phase(), null, null, null, null, 0, true, true, null);
        }
        return new MilestoneForecastJson(
                it.milestone().phase(),
                it.milestone().planned(),
                it.expected(),
                it.reached() == null ? null : it.milestone().decided(),
                move.from(),
                move.workingDays(),
                it.milestone().broughtIn(),
                false,
                it.forecast());
    }

    private static @Nullable CouncilJson council(Timeline.@Nullable Council it) {
        return it == null
                ? null
                : new CouncilJson(
                        it.id(), it.name(), it.next() == null ? null : it.next().planned());
    }
}

package org.hito.dashboard.timeline.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.timeline.CouncilOutlook;
import org.hito.dashboard.timeline.CouncilOutlook.Council;
import org.hito.dashboard.timeline.CouncilOutlook.Matter;
import org.hito.dashboard.timeline.UpcomingMatter;
import org.hito.dashboard.timeline.web.PortfolioApi.NamedJson;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the matters ready for each council's next session, and what the others still lack. */
@RestController
class CouncilOutlookApi {

    /**
     * @param item the id for {@code POST /api/items/{id}/propose}
     * @param proposedBy who proposed it for the next agenda, or null
     * @param may the actions now open to the user: propose, withdraw
     */
    record MatterJson(
            UUID item,
            String title,
            NamedJson initiative,
            Instant submittedAt,
            @Nullable String proposedBy,
            List<String> may) {}

    /** @param papers the documents that the step requires */
    @Schema(name = "LackJson")
    record MissingStepJson(String what, List<String> papers) {}

    /** @param lacks the missing steps; empty if the matter only has to be submitted */
    @Schema(name = "ComingJson")
    record UpcomingMatterJson(
            UpcomingMatter.Kind kind,
            String name,
            NamedJson initiative,
            @Nullable LocalDate due,
            List<MissingStepJson> lacks) {}

    /**
     * @param next the time of the next session, or null if none is convened
     * @param agenda the matters on that session's agenda
     * @param waiting the matters that could be added to the agenda
     */
    @Schema(name = "CouncilAheadJson")
    record CouncilOutlookJson(
            UUID id,
            String name,
            @Nullable Instant next,
            List<MatterJson> agenda,
            List<MatterJson> waiting,
            List<UpcomingMatterJson> coming) {}

    private final CouncilOutlook councilOutlook;

    CouncilOutlookApi(CouncilOutlook councilOutlook) {
        this.councilOutlook = councilOutlook;
    }

    @GetMapping("/api/portfolio/councils")
    @Operation(
            operationId = "councilAhead_councils",
            summary = "List the ready and upcoming council items of your initiatives")
    List<CouncilOutlookJson> councils() {
        return councilOutlook.mine().stream().map(CouncilOutlookApi::json).toList();
    }

    private static CouncilOutlookJson json(Council it) {
        return new CouncilOutlookJson(
                it.id(),
                it.name(),
                it.next() == null ? null : it.next().planned(),
                it.agenda().stream().map(CouncilOutlookApi::json).toList(),
                it.waiting().stream().map(CouncilOutlookApi::json).toList(),
                it.coming().stream().map(CouncilOutlookApi::json).toList());
    }

    private static MatterJson json(Matter it) {
        return new MatterJson(
                it.item().id(),
                it.item().title(),
                new NamedJson(it.initiative(), it.initiativeName()),
                it.item().submittedAt(),
                it.proposal() == null ? null : it.proposal().name(),
                Stream.of(it.mayPropose() ? "propose" : null, it.mayWithdraw() ? "withdraw" : null)
                        .filter(Objects::nonNull)
                        .toList());
    }

    private static UpcomingMatterJson json(UpcomingMatter it) {
        return new UpcomingMatterJson(
                it.kind(),
                it.name(),
                new NamedJson(it.initiative(), it.initiativeName()),
                it.due(),
                it.lacks().stream()
                        .map(missingStep -> new MissingStepJson(missingStep.what(), missingStep.papers()))
                        .toList());
    }
}

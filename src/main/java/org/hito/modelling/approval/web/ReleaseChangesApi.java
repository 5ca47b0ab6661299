package org.hito.modelling.approval.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.modelling.approval.ReleaseVotes;
import org.hito.modelling.comparison.DecisionReplay;
import org.hito.modelling.comparison.FileChanges;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.comparison.TableImpact;
import org.hito.modelling.release.ModelRelease;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReleaseChangesApi {

    /**
     * @param summary the changes as a person made them
     * @param files every difference
     */
    record ReleaseChangesResponse(
            UUID id, String hash, List<FileChanges> summary, List<FileChanges> files, List<TableImpact> pastResults) {}

    private final ReleaseVotes votes;
    private final ReleaseComparison comparison;
    private final DecisionReplay replay;

    ReleaseChangesApi(ReleaseVotes votes, ReleaseComparison comparison, DecisionReplay replay) {
        this.votes = votes;
        this.comparison = comparison;
        this.replay = replay;
    }

    @Operation(
            summary = "Describe what a release changes, and which past results its decision tables would have changed")
    @GetMapping("/api/model-releases/{id}/changes")
    ReleaseChangesResponse changes(@PathVariable String id) {
        ModelRelease release = votes.readable(id);
        List<FileChanges> files = comparison.changes(release);
        return new ReleaseChangesResponse(
                release.id(), release.hash(), comparison.summary(release), files, replay.impacts(release, files));
    }
}

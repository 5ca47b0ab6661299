package org.hito.creation.revision.web;

import jakarta.servlet.http.HttpServletRequest;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.creation.revision.RevisionGrounds;
import org.hito.creation.revision.StrategyRevision;
import org.hito.creation.revision.VisibleRevisions;
import org.hito.workflow.draft.FormDraftViews;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/** Saves the reason for a revision while the director types it, or when she presses the button. */
@Controller
@RequestMapping("/initiatives/{id}/strategy-revisions/{revision}/draft")
@NotACommand(NotACommand.Reason.FORM_SUPPORT)
class RevisionGroundsPages {

    private final VisibleRevisions revisions;
    private final RevisionGrounds grounds;
    private final FormDraftViews draftViews;

    RevisionGroundsPages(VisibleRevisions revisions, RevisionGrounds grounds, FormDraftViews draftViews) {
        this.revisions = revisions;
        this.grounds = grounds;
        this.draftViews = draftViews;
    }

    @PostMapping
    String save(@PathVariable String id, @PathVariable String revision, HttpServletRequest request) {
        StrategyRevision found = writable(id, revision);
        grounds.saveFromPage(found, Target.of(request));
        return "redirect:" + found.path() + "#submit-title";
    }

    @PostMapping("/autosave")
    ResponseEntity<Object> autosave(
            @PathVariable String id, @PathVariable String revision, HttpServletRequest request) {
        return draftViews.saved(grounds.saveFromPage(writable(id, revision), Target.of(request)));
    }

    private StrategyRevision writable(String id, String revision) {
        StrategyRevision found = revisions.get(id, revision);
        grounds.permission(found).require();
        return found;
    }
}

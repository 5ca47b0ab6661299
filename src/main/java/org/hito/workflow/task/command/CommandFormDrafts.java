package org.hito.workflow.task.command;

import java.util.Optional;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.draft.SourceOffers;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;

/** Saves, merges and discards the draft of a command's form as its page is used. {@link StartDrafts} stores it. */
@Component
class CommandFormDrafts {

    /** The button of a completed task's page that sends its user's text to the task's correction. */
    private static final String ADOPT = "adopt";

    private final StartDrafts drafts;
    private final FormDraftViews draftViews;
    private final StartFormView view;

    CommandFormDrafts(StartDrafts drafts, FormDraftViews draftViews, StartFormView view) {
        this.drafts = drafts;
        this.draftViews = draftViews;
        this.view = view;
    }

    ResponseEntity<Object> autosave(PreparedForm form, MultiValueMap<String, String> params) {
        DraftInput input = TypedForm.of(form, params).draftInput().savedAutomatically();
        return draftViews.autosaved(input, save(form, input));
    }

    /**
     * Stores the input as a draft until it is accepted, so that the user can leave and return even after a rejection. Returns the
     * next view, or nothing if the input is to be submitted now.
     */
    Optional<String> saveBeforeSubmitting(CommandFormRequest sent, Model model) {
        String action = sent.action();
        DraftInput input = sent.draftInput();
        if ("discard".equals(action)) {
            return Optional.of(drafts.dropUnlessChanged(sent.form(), input)
                    .map(changed -> view.reviewed(sent.layout(), sent.form(), changed, false, model))
                    .orElseGet(() -> view.again(sent.layout())));
        }
        if (SourceOffers.ACTION.equals(action)) {
            return Optional.of(Idempotency.preparing(() -> {
                drafts.follow(sent.form(), input);
                return view.again(sent.layout());
            }));
        }
        Merged saved = ADOPT.equals(action)
                ? Idempotency.preparing(() -> drafts.adopt(sent.form(), input))
                : save(sent.form(), input);
        saved.advance(sent.typed());
        if (ADOPT.equals(action) || "draft".equals(action)) {
            return Optional.of(
                    saved.hasNews()
                            ? view.reviewed(sent.layout(), sent.form(), saved, false, model)
                            : view.again(sent.layout()));
        }
        if (saved.needsReview()) {
            sent.setResponseStatus(HttpStatus.CONFLICT);
            return Optional.of(view.reviewed(sent.layout(), sent.form(), saved, true, model));
        }
        return Optional.empty();
    }

    void saveAfterRejection(CommandFormRequest sent) {
        save(sent.form(), sent.draftInput().savedAutomatically()).advance(sent.typed());
    }

    /** Merges the input with another user's change to the record, and returns the view of the result. */
    String rebase(CommandFormRequest sent, StaleForm stale, Model model) {
        Draft draft = sent.draftInput().sent();
        return view.rebased(sent.layout(), Idempotency.preparing(() -> drafts.rebase(stale, draft)), model);
    }

    private Merged save(PreparedForm form, DraftInput input) {
        return Idempotency.preparing(() -> drafts.save(form, input));
    }
}

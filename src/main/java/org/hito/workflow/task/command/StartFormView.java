package org.hito.workflow.task.command;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormDocuments;
import org.hito.form.FormSources;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.RowIds;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.FormDraftView;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/** Fills the model of a start form's page. Each method returns the name of the template. */
@Component
class StartFormView {

    /** The model attribute with the version of the record that the form edits. */
    static final String VERSION = "formVersion";

    private static final String PAGE = "workflow/start-form";

    /** The query string with which the page was opened, so that saving a draft returns to the same page. */
    private static final String OPENED = "_opened";

    private static final Pattern QUERY = Pattern.compile("[\\w.~%+=&:/-]*");

    private final TaskBrowserForm browser;
    private final StartDrafts drafts;
    private final FormDraftViews draftViews;
    private final HttpServletRequest request;

    StartFormView(TaskBrowserForm browser, StartDrafts drafts, FormDraftViews draftViews, HttpServletRequest request) {
        this.browser = browser;
        this.drafts = drafts;
        this.draftViews = draftViews;
        this.request = request;
    }

    /** The initial form, or its draft if one was saved. */
    String opened(CommandFormLayout layout, PreparedForm form, Model model) {
        Optional<StartDrafts.Stored> stored = drafts.find(form);
        model.addAttribute("resumed", stored.isPresent() && !model.containsAttribute("conflict"));
        stored.map(StartDrafts.Stored::version).ifPresent(it -> model.addAttribute(VERSION, it));
        Draft draft = draft(form, stored);
        FormDraftView view = draftViews.opened(draft, savedAt(stored), documents(layout));
        return show(layout, unlessFollowed(form, stored), draft.answers(), view, List.of(), model);
    }

    /** The draft after it was merged with another user's change to the record. */
    String rebased(CommandFormLayout layout, StaleForm.Merge merge, Model model) {
        model.addAttribute("conflict", browser.conflict(merge, layout.initiative(), LocaleContextHolder.getLocale()));
        return opened(layout, merge.current(), model);
    }

    /** The user's own input again. */
    String edited(
            CommandFormLayout layout,
            PreparedForm form,
            MultiValueMap<String, String> typed,
            List<FieldError> errors,
            Model model) {
        Optional<StartDrafts.Stored> stored = drafts.find(form);
        FormDraftView view = draftViews.edited(
                typed, draft(form, stored), savedAt(stored), HtmlFormDecoder.isEdit(typed), documents(layout));
        return show(
                layout,
                unlessFollowed(form, stored),
                HtmlFormDecoder.edit(form.schema(), typed, form.initial()),
                view,
                errors,
                model);
    }

    /** The merged draft, with what another tab has changed in it. */
    String reviewed(CommandFormLayout layout, PreparedForm form, Merged merged, boolean interrupted, Model model) {
        Optional<StartDrafts.Stored> stored = drafts.find(form);
        stored.map(StartDrafts.Stored::version).ifPresent(it -> model.addAttribute(VERSION, it));
        FormDraftView view = draftViews.reviewed(merged, savedAt(stored), interrupted, documents(layout));
        return show(layout, unlessFollowed(form, stored), merged.draft().answers(), view, List.of(), model);
    }

    /** Redirects to the page as it was opened. */
    String again(CommandFormLayout layout) {
        String query = query();
        return "redirect:" + layout.path() + (query.isEmpty() || layout.path().contains("?") ? "" : "?" + query);
    }

    /** The plausibility warnings that the command raised. */
    static Stream<CommandFormLayout.Warning> doubts() {
        return PlausibilityWarnings.raised().stream().map(it -> new CommandFormLayout.Warning(it.text(), null, null));
    }

    private String show(
            CommandFormLayout layout,
            PreparedForm form,
            ObjectNode answers,
            FormDraftView draft,
            List<FieldError> errors,
            Model model) {
        ObjectNode shown = FormDataValidator.overlay(form.schema(), answers, form.initial());
        model.addAttribute("around", layout);
        Set<String> texts = new HashSet<>();
        // Warnings are not shown if the command was rejected anyway.
        model.addAttribute(
                "warnings",
                model.containsAttribute("refused")
                        ? List.of()
                        : Stream.concat(layout.warnings().apply(RowIds.removedFrom(shown)).stream(), doubts())
                                .filter(it -> it.isShownWith(errors) && texts.add(it.text()))
                                .toList());
        model.addAttribute("mends", !errors.isEmpty());
        model.addAttribute("topic", form.topic().toString());
        model.addAttribute("opened", query());
        model.addAttribute("formDraft", draft);
        if (!form.sources().isEmpty()) {
            Draft current = Draft.of(form.schema(), form.initial(), answers);
            model.addAttribute("sourceOffers", draftViews.offers(current, form.sources(), documents(layout)));
        }
        model.addAttribute(
                "form", browser.view(form, shown, errors, layout.initiative(), LocaleContextHolder.getLocale()));
        return PAGE;
    }

    /** A draft that follows the form's sources asks its own questions, so the form has no more to offer. */
    private static PreparedForm unlessFollowed(PreparedForm form, Optional<StartDrafts.Stored> stored) {
        return stored.filter(it -> !it.draft().sources().isEmpty()).isPresent()
                ? form.withSources(FormSources.NONE)
                : form;
    }

    private static Draft draft(PreparedForm form, Optional<StartDrafts.Stored> stored) {
        return stored.map(StartDrafts.Stored::draft).orElseGet(form::asDraft);
    }

    private static @Nullable Instant savedAt(Optional<StartDrafts.Stored> stored) {
        return stored.map(StartDrafts.Stored::savedAt).orElse(null);
    }

    private FormDocuments documents(CommandFormLayout layout) {
        return browser.documents(layout.initiative());
    }

    private String query() {
        String sent = request.getParameter(OPENED);
        String query = sent == null ? request.getQueryString() : sent;
        return query != null && QUERY.matcher(query).matches() ? query : "";
    }
}

package org.hito.workflow.task.web;

import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormDocuments;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.draft.FormDraftView;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskDrafts.Opened;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.hito.workflow.task.page.TaskPageModel;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/** Fills the model of a task's page with its form. Each method returns the name of the template. */
@Component
class TaskFormView {

    private final TaskBrowserForm browser;
    private final FormDraftViews drafts;
    private final TaskPageModel page;

    TaskFormView(TaskBrowserForm browser, FormDraftViews drafts, TaskPageModel page) {
        this.browser = browser;
        this.drafts = drafts;
        this.page = page;
    }

    /** The draft, or else the initial data. */
    String opened(TaskDetails task, Opened opened, Model model) {
        FormDraftView draft = drafts.opened(opened.draft(), task.draftSavedAt(), documents(task));
        addForm(task, opened, opened.draft().answers(), draft, List.of(), model);
        return page.show(task, model);
    }

    /** The user's own input again. */
    String edited(
            TaskDetails task,
            Opened opened,
            MultiValueMap<String, String> typed,
            List<FieldError> errors,
            Model model) {
        addEditedForm(task, opened, typed, errors, model);
        return page.show(task, model);
    }

    /** Only the fields, with the user's own input. */
    String fields(TaskDetails task, Opened opened, MultiValueMap<String, String> typed, Model model) {
        addEditedForm(task, opened, typed, List.of(), model);
        return "form/fields :: fields(form=${form})";
    }

    private void addEditedForm(
            TaskDetails task,
            Opened opened,
            MultiValueMap<String, String> typed,
            List<FieldError> errors,
            Model model) {
        PreparedForm form = opened.form();
        FormDraftView draft = drafts.edited(
                typed, opened.draft(), task.draftSavedAt(), HtmlFormDecoder.isEdit(typed), documents(task));
        addForm(task, opened, HtmlFormDecoder.edit(form.schema(), typed, form.initial()), draft, errors, model);
    }

    /** The merged draft, with what others have changed in it. */
    String reviewed(TaskDetails task, Opened opened, Merged merged, boolean interrupted, Model model) {
        FormDraftView draft = drafts.reviewed(merged, task.draftSavedAt(), interrupted, documents(task));
        addForm(task, opened, merged.draft().answers(), draft, List.of(), model);
        return page.show(task, model);
    }

    /** The user's input, which the task no longer takes. */
    String late(TaskDetails task, MultiValueMap<String, String> typed, Model model) {
        return page.late(task, typed, model);
    }

    /** A task on which the user cannot work. */
    String withoutForm(TaskDetails task, Model model) {
        return page.show(task, model);
    }

    private void addForm(
            TaskDetails task,
            Opened opened,
            ObjectNode answers,
            FormDraftView draft,
            List<FieldError> errors,
            Model model) {
        PreparedForm form = opened.form();
        ObjectNode shown = FormDataValidator.overlay(form.schema(), answers, form.initial());
        model.addAttribute(
                "replacedField",
                task.briefing() == null ? null : task.briefing().replacedField());
        model.addAttribute("briefingHash", briefingHash(task, form));
        model.addAttribute("formDraft", opened.secret() ? null : draft);
        model.addAttribute(
                "form", browser.view(form, shown, errors, initiative(task), LocaleContextHolder.getLocale()));
    }

    /** Stands for the facts in the task's briefing, whose text is in the field that it replaces. Null if there is none. */
    static @Nullable String briefingHash(TaskDetails task, PreparedForm form) {
        var briefing = task.briefing();
        return briefing == null
                ? null
                : DigestUtils.sha256Hex(
                        form.initial().path(briefing.replacedField()).toString());
    }

    private FormDocuments documents(TaskDetails task) {
        return browser.documents(initiative(task));
    }

    static @Nullable UUID initiative(TaskDetails task) {
        MyTasks.Named named = task.task().initiative();
        return named == null ? null : named.id();
    }
}

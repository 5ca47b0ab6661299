package org.hito.workflow.task.command;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.hito.command.FormVersion;
import org.hito.command.UnconfirmedWarnings;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.AfterRequest;
import org.hito.platform.problem.ProblemException;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.context.request.NativeWebRequest;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the requests of a start form's page: a form that runs a command or starts a process, and belongs to no task. It
 * decides which response each outcome gets. The page works without JavaScript and keeps the input after a rejection.
 */
@Component
public class CommandFormPage {

    /** The error statuses that are shown with the form, because the user can fix them or should read them there. */
    private static final Set<HttpStatus> SHOWN_WITH_FORM = Set.of(
            HttpStatus.BAD_REQUEST,
            HttpStatus.CONFLICT,
            HttpStatus.UNSUPPORTED_MEDIA_TYPE,
            HttpStatus.CONTENT_TOO_LARGE);

    private final TaskBrowserForm browser;
    private final StartFormView view;
    private final CommandFormDrafts drafts;
    private final CommandFormRunner runner;

    CommandFormPage(TaskBrowserForm browser, StartFormView view, CommandFormDrafts drafts, CommandFormRunner runner) {
        this.browser = browser;
        this.view = view;
        this.drafts = drafts;
        this.runner = runner;
    }

    /** Marks the form as an edit of the stored values. It keeps the version that it was opened with until it is saved. */
    public static void markAsEdit(PreparedForm stored, Model model) {
        model.addAttribute(StartFormView.VERSION, FormVersion.sent().orElseGet(() -> StaleForm.version(stored)));
    }

    /** Shows the initial form, or its draft if one was saved. */
    public String open(CommandFormLayout pageLayout, PreparedForm preparedForm, Model model) {
        return view.opened(pageLayout, preparedForm, model);
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    public String refreshFields(
            CommandFormLayout pageLayout,
            PreparedForm preparedForm,
            MultiValueMap<String, String> params,
            Model model) {
        view.edited(pageLayout, preparedForm, TypedForm.plain(params), List.of(), model);
        return "form/fields :: fields(form=${form})";
    }

    /** Autosaves the input as a draft, and returns the response for the page's script. */
    public ResponseEntity<Object> autosave(PreparedForm preparedForm, MultiValueMap<String, String> params) {
        return drafts.autosave(preparedForm, params);
    }

    /**
     * Processes the submitted form.
     *
     * @param act runs the use case with the data and returns the next view
     */
    public String submit(
            CommandFormLayout pageLayout,
            PreparedForm form,
            NativeWebRequest request,
            Model model,
            Function<ObjectNode, String> act) {
        return submit(pageLayout, form, request, model, null, act);
    }

    /** @param question message key of the confirmation that the user has yet to give, or null */
    String submit(
            CommandFormLayout pageLayout,
            PreparedForm form,
            NativeWebRequest request,
            Model model,
            @Nullable String question,
            Function<ObjectNode, String> act) {
        CommandFormRequest sent = CommandFormRequest.of(pageLayout, form, request);
        try {
            if (browser.addUploads(sent.form(), sent.typed(), sent.files(), pageLayout.initiative())) {
                drafts.saveAfterRejection(sent);
                TaskBrowserForm.explainAddedRows(sent.typed(), model);
                return showAgain(sent, List.of(), model);
            }
            if (HtmlFormDecoder.isEdit(sent.typed())) {
                return showAgain(sent, List.of(), model);
            }
            return drafts.saveBeforeSubmitting(sent, model).orElseGet(() -> runner.run(sent, question, act, model));
        } catch (UnconfirmedWarnings unconfirmed) {
            // The form asks beside its fields, so a confirmation page would ask twice.
            return showAgain(sent, List.of(), model);
        } catch (StaleForm stale) {
            sent.setResponseStatus(HttpStatus.CONFLICT);
            return drafts.rebase(sent, stale, model);
        } catch (FormInvalid invalid) {
            sent.setResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT);
            return showAgain(sent, invalid.fieldErrors(), model);
        } catch (ProblemException refused) {
            if (!SHOWN_WITH_FORM.contains(refused.status())) {
                throw refused;
            }
            if (refused.status() == HttpStatus.CONFLICT) {
                AfterRequest.rememberRejection(refused);
            }
            sent.setResponseStatus(refused.status());
            drafts.saveAfterRejection(sent);
            model.addAttribute("refused", refused);
            return showAgain(sent, List.of(), model);
        }
    }

    private String showAgain(CommandFormRequest sent, List<FieldError> errors, Model model) {
        return view.edited(sent.layout(), sent.form(), sent.typed(), errors, model);
    }
}

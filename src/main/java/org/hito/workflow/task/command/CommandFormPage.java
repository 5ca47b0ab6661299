package org.hito.workflow.task.command;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.command.Confirmation;
import org.hito.command.FormVersion;
import org.hito.command.UnconfirmedWarnings;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.AfterRequest;
import org.hito.platform.ProblemException;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.ui.Model;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.multipart.MultipartRequest;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows and processes the page of a start form: a form that runs a command or starts a process, and belongs to no task.
 * It handles uploads, works without JavaScript and keeps the input after a rejection.
 */
@Component
public class CommandFormPage {

    private static final String WARNED = "_warned";
    private static final String ANYWAY = "inbox.start-form.anyway";
    private static final String TOPIC = "_topic";

    /** The button of a completed task's page that sends its user's text to the task's correction. */
    private static final String ADOPT = "adopt";

    /** The error statuses that are shown with the form, because the user can fix them or should read them there. */
    private static final Set<HttpStatus> SHOWN_WITH_FORM = Set.of(
            HttpStatus.BAD_REQUEST,
            HttpStatus.CONFLICT,
            HttpStatus.UNSUPPORTED_MEDIA_TYPE,
            HttpStatus.CONTENT_TOO_LARGE);

    /**
     * The page elements around the form.
     *
     * @param title a message key, as are lead and button; without a lead, the form's subject is used
     * @param about the form's subject as plain text, or null
     * @param path the page's path
     * @param branching whether answers determine which fields are shown; the fields are then re-rendered at {@code /fields}
     * @param back the link to the previous page
     * @param initiative the initiative that receives uploads, or null if the form takes none
     * @param warnings the warnings for the entered data, which the user confirms with a separate button
     * @param anyway the message key of that button
     * @param drafts the path to which the page autosaves, or null for the default of all start forms
     */
    public record PageLayout(
            String title,
            @Nullable String lead,
            String button,
            @Nullable String about,
            String path,
            boolean branching,
            Crumb back,
            @Nullable UUID initiative,
            Function<ObjectNode, List<Warning>> warnings,
            String anyway,
            @Nullable String drafts) {

        public record Crumb(String path, String text) {}

        /**
         * @param look a link to check before continuing, or null
         * @param field the field that it is about; such a warning is shown along with errors in other fields. If null, it is
         *     shown only when there are no errors
         */
        public record Warning(String text, @Nullable Crumb look, @Nullable String field) {

            boolean isShownWith(List<FieldError> errors) {
                return errors.isEmpty()
                        || field != null
                                && errors.stream().noneMatch(it -> it.field().equals(field));
            }
        }

        public PageLayout(
                String title,
                @Nullable String lead,
                String button,
                @Nullable String about,
                String path,
                boolean branching,
                Crumb back,
                @Nullable UUID initiative) {
            this(title, lead, button, about, path, branching, back, initiative, data -> List.of(), ANYWAY, null);
        }

        public PageLayout warning(Function<ObjectNode, List<String>> of) {
            return warning(ANYWAY, of.andThen(texts -> texts.stream()
                    .map(it -> new Warning(it, null, null))
                    .toList()));
        }

        public PageLayout warning(String anyway, Function<ObjectNode, List<Warning>> of) {
            return new PageLayout(title, lead, button, about, path, branching, back, initiative, of, anyway, drafts);
        }

        /** The same page with another subject line. */
        public PageLayout about(@Nullable String text) {
            return new PageLayout(
                    title, lead, button, text, path, branching, back, initiative, warnings, anyway, drafts);
        }

        /** The same page with other message keys. */
        public PageLayout texts(String otherTitle, @Nullable String otherLead, String otherButton) {
            return new PageLayout(
                    otherTitle,
                    otherLead,
                    otherButton,
                    about,
                    path,
                    branching,
                    back,
                    initiative,
                    warnings,
                    anyway,
                    drafts);
        }

        /** The same page with another link back. */
        public PageLayout back(String page, String text) {
            return new PageLayout(
                    title,
                    lead,
                    button,
                    about,
                    path,
                    branching,
                    new Crumb(page, text),
                    initiative,
                    warnings,
                    anyway,
                    drafts);
        }

        /** The same page for a subject that a query string completes. The form must not be branching. */
        public PageLayout withQuery(String query) {
            return new PageLayout(
                    title,
                    lead,
                    button,
                    about,
                    path + "?" + query,
                    branching,
                    back,
                    initiative,
                    warnings,
                    anyway,
                    drafts);
        }

        public PageLayout keepingDraftsAt(String place) {
            return new PageLayout(
                    title, lead, button, about, path, branching, back, initiative, warnings, anyway, place);
        }
    }

    private final TaskBrowserForm browser;
    private final StartDrafts drafts;
    private final FormDraftViews draftViews;
    private final StartFormView view;
    private final TransactionTemplate transaction;

    CommandFormPage(
            TaskBrowserForm browser,
            StartDrafts drafts,
            FormDraftViews draftViews,
            StartFormView view,
            TransactionTemplate transaction) {
        this.browser = browser;
        this.drafts = drafts;
        this.draftViews = draftViews;
        this.view = view;
        this.transaction = transaction;
    }

    /** Marks the form as an edit of the stored values. It keeps the version that it was opened with until it is saved. */
    public static void markAsEdit(PreparedForm stored, Model model) {
        model.addAttribute(StartFormView.VERSION, FormVersion.sent().orElseGet(() -> StaleForm.version(stored)));
    }

    /** Shows the initial form, or its draft if one was saved. */
    public String open(PageLayout pageLayout, PreparedForm preparedForm, Model model) {
        return view.opened(pageLayout, preparedForm, model);
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    public String refreshFields(
            PageLayout pageLayout, PreparedForm preparedForm, MultiValueMap<String, String> params, Model model) {
        view.edited(pageLayout, preparedForm, TypedForm.plain(params), List.of(), model);
        return "form/fields :: fields(form=${form})";
    }

    /** Autosaves the input as a draft, and returns the response for the page's script. */
    public ResponseEntity<Object> autosave(PreparedForm preparedForm, MultiValueMap<String, String> params) {
        DraftInput input = TypedForm.of(preparedForm, params).draftInput().savedAutomatically();
        return draftViews.autosaved(input, save(preparedForm, input));
    }

    private Merged save(PreparedForm preparedForm, DraftInput input) {
        return Idempotency.preparing(() -> drafts.save(preparedForm, input));
    }

    /**
     * Processes the submitted form.
     *
     * @param act runs the use case with the data and returns the next view
     */
    public String submit(
            PageLayout pageLayout,
            PreparedForm form,
            NativeWebRequest request,
            Model model,
            Function<ObjectNode, String> act) {
        return submit(pageLayout, form, request, model, null, act);
    }

    /** @param question message key of the confirmation that the user has yet to give, or null */
    String submit(
            PageLayout pageLayout,
            PreparedForm form,
            NativeWebRequest request,
            Model model,
            @Nullable String question,
            Function<ObjectNode, String> act) {
        MultiValueMap<String, String> typed = new LinkedMultiValueMap<>(TypedForm.plain(typed(request)));
        // A parameter of the page's own path identifies the subject, and is no answer.
        typed.keySet()
                .removeIf(it -> pageLayout.path().contains("?" + it + "=")
                        && form.schema().field(it).isEmpty());
        PreparedForm preparedForm = form.on(form.topic().on(request.getParameter(TOPIC)));
        try {
            browser.addUploads(preparedForm, typed, files(request), pageLayout.initiative());
            if (HtmlFormDecoder.isEdit(typed)) {
                return view.edited(pageLayout, preparedForm, typed, List.of(), model);
            }
            return saveDraft(pageLayout, preparedForm, typed, request, model)
                    .orElseGet(() -> runCommand(pageLayout, preparedForm, typed, question, act, model));
        } catch (UnconfirmedWarnings unconfirmed) {
            // The form asks beside its fields, so a confirmation page would ask twice.
            return view.edited(pageLayout, preparedForm, typed, List.of(), model);
        } catch (StaleForm stale) {
            setStatus(request, HttpStatus.CONFLICT);
            Draft draft = TypedForm.of(preparedForm, typed).draftInput().sent();
            return view.rebased(pageLayout, Idempotency.preparing(() -> drafts.rebase(stale, draft)), model);
        } catch (FormInvalid invalid) {
            setStatus(request, HttpStatus.UNPROCESSABLE_CONTENT);
            return view.edited(pageLayout, preparedForm, typed, invalid.fieldErrors(), model);
        } catch (ProblemException refused) {
            if (!SHOWN_WITH_FORM.contains(refused.status())) {
                throw refused;
            }
            if (refused.status() == HttpStatus.CONFLICT) {
                AfterRequest.rememberRejection(refused);
            }
            setStatus(request, refused.status());
            save(preparedForm, TypedForm.of(preparedForm, typed).draftInput().savedAutomatically())
                    .advance(typed);
            model.addAttribute("refused", refused);
            return view.edited(pageLayout, preparedForm, typed, List.of(), model);
        }
    }

    /**
     * Stores the input as a draft until it is accepted, so that the user can leave and return even after a rejection. Returns the
     * next view, or nothing if the input is to be submitted now.
     */
    private Optional<String> saveDraft(
            PageLayout pageLayout,
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            NativeWebRequest request,
            Model model) {
        String action = typed.getFirst(HtmlFormDecoder.ACTION);
        DraftInput input = TypedForm.of(preparedForm, typed).draftInput();
        if ("discard".equals(action)) {
            return Optional.of(drafts.dropUnlessChanged(preparedForm, input)
                    .map(changed -> view.reviewed(pageLayout, preparedForm, changed, false, model))
                    .orElseGet(() -> view.again(pageLayout)));
        }
        Merged saved = ADOPT.equals(action)
                ? Idempotency.preparing(() -> drafts.adopt(preparedForm, input))
                : save(preparedForm, input);
        saved.advance(typed);
        if (ADOPT.equals(action) || "draft".equals(action)) {
            return Optional.of(
                    saved.hasNews()
                            ? view.reviewed(pageLayout, preparedForm, saved, false, model)
                            : view.again(pageLayout));
        }
        if (saved.needsReview()) {
            setStatus(request, HttpStatus.CONFLICT);
            return Optional.of(view.reviewed(pageLayout, preparedForm, saved, true, model));
        }
        return Optional.empty();
    }

    /** Runs the command. The draft is deleted in its transaction. */
    private String runCommand(
            PageLayout pageLayout,
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            @Nullable String question,
            Function<ObjectNode, String> act,
            Model model) {
        String action = typed.getFirst(HtmlFormDecoder.ACTION);
        ObjectNode data = browser.decode(preparedForm.schema(), typed, preparedForm.initial());
        List<PageLayout.Warning> expected = pageLayout.warnings().apply(data);
        // The ordinary submit button does not confirm warnings.
        List<String> confirmed = "anyway".equals(action) ? typed.getOrDefault(WARNED, List.of()) : List.of();
        BooleanSupplier asks = () ->
                Stream.concat(expected.stream(), StartFormView.doubts()).anyMatch(it -> !confirmed.contains(it.text()));
        String next = Objects.requireNonNull(transaction.execute(status -> {
            String destination = act.apply(data);
            if (asks.getAsBoolean() || question != null) {
                // Run the command first and roll back, so that the user is never asked to confirm something that would
                // then be rejected.
                status.setRollbackOnly();
            } else {
                drafts.drop(preparedForm);
            }
            return destination;
        }));
        if (asks.getAsBoolean()) {
            return view.edited(pageLayout, preparedForm, typed, List.of(), model);
        }
        if (question == null) {
            return next;
        }
        model.addAttribute("confirmedAnswers", browser.values(preparedForm, data, pageLayout.initiative()));
        return new Confirmation(question, pageLayout.about(), pageLayout.path(), pageLayout.path(), typed).show(model);
    }

    private static MultiValueMap<String, String> typed(NativeWebRequest request) {
        MultiValueMap<String, String> typed = new LinkedMultiValueMap<>();
        request.getParameterMap().forEach((name, values) -> typed.addAll(name, List.of(values)));
        return typed;
    }

    private static MultiValueMap<String, MultipartFile> files(NativeWebRequest request) {
        MultipartRequest multipart = request.getNativeRequest(MultipartRequest.class);
        return multipart == null ? new LinkedMultiValueMap<>() : multipart.getMultiFileMap();
    }

    private static void setStatus(NativeWebRequest request, HttpStatus status) {
        Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class))
                .setStatus(status.value());
    }
}

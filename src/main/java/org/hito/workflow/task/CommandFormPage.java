package org.hito.workflow.task;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.command.Confirmation;
import org.hito.command.FormVersion;
import org.hito.command.UnconfirmedWarnings;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.AfterRequest;
import org.hito.platform.PlausibilityWarnings;
import org.hito.platform.ProblemException;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.task.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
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

    private static final String PAGE = "workflow/start-form";
    private static final String WARNED = "_warned";
    private static final String ANYWAY = "inbox.start-form.anyway";
    private static final String TOPIC = "_topic";
    private static final String VERSION = "formVersion";

    /** The query string with which the page was opened, so that saving a draft returns to the same page. */
    private static final String OPENED = "_opened";

    private static final Pattern QUERY = Pattern.compile("[\\w.~%+=&:/-]*");

    /** The error statuses that are shown with the form, because the user can fix them or should read them there. */
    private static final Set<HttpStatus> BESIDE =
            Set.of(HttpStatus.BAD_REQUEST, HttpStatus.CONFLICT, HttpStatus.UNSUPPORTED_MEDIA_TYPE);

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

            boolean beside(List<FieldError> errors) {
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
    private final TransactionTemplate transaction;
    private final HttpServletRequest servletRequest;

    CommandFormPage(
            TaskBrowserForm browser,
            StartDrafts drafts,
            TransactionTemplate transaction,
            HttpServletRequest servletRequest) {
        this.browser = browser;
        this.drafts = drafts;
        this.transaction = transaction;
        this.servletRequest = servletRequest;
    }

    /** Marks the form as an edit of the stored values. It keeps the version that it was opened with until it is saved. */
    public static void editing(PreparedForm stored, Model model) {
        model.addAttribute(VERSION, FormVersion.sent().orElseGet(() -> version(stored)));
    }

    private static FormVersion version(PreparedForm stored) {
        return FormVersion.of(stored.data().properties());
    }

    /** Shows the initial form, or its draft if one was saved. */
    public String blank(PageLayout pageLayout, PreparedForm preparedForm, Model model) {
        Optional<StartDrafts.Draft> kept = drafts.find(preparedForm);
        ObjectNode data = kept.map(
                        it -> FormDataValidator.overlay(preparedForm.schema(), it.data(), preparedForm.initial()))
                .orElseGet(preparedForm::data);
        model.addAttribute("resumed", kept.isPresent());
        kept.map(StartDrafts.Draft::version).ifPresent(it -> model.addAttribute(VERSION, it));
        return show(pageLayout, preparedForm, data, kept, List.of(), model);
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    public String fields(
            PageLayout pageLayout, PreparedForm preparedForm, MultiValueMap<String, String> params, Model model) {
        edited(pageLayout, preparedForm, TypedForm.plain(params), List.of(), model);
        return "form/fields :: fields(form=${form})";
    }

    /** Autosaves the input as a draft. */
    public void keep(PreparedForm preparedForm, MultiValueMap<String, String> params) {
        Idempotency.prepare(() -> drafts.save(
                preparedForm, browser.decode(preparedForm.schema(), TypedForm.plain(params), preparedForm.initial())));
    }

    /**
     * Processes the submitted form.
     *
     * @param act runs the use case with the data and returns the next view
     */
    public String sent(
            PageLayout pageLayout,
            PreparedForm form,
            NativeWebRequest request,
            Model model,
            Function<ObjectNode, String> act) {
        return sent(pageLayout, form, request, model, null, act);
    }

    /** @param question message key of the confirmation that the user has yet to give, or null */
    String sent(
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
            typed = browser.withUploads(preparedForm, typed, files(request), pageLayout.initiative());
            if (HtmlFormDecoder.isEdit(typed)) {
                return edited(pageLayout, preparedForm, typed, List.of(), model);
            }
            ObjectNode data = browser.decode(preparedForm.schema(), typed, preparedForm.initial());
            return handleButton(pageLayout, preparedForm, typed, data, question, act, model);
        } catch (UnconfirmedWarnings unconfirmed) {
            // The form asks beside its fields, so a confirmation page would ask twice.
            return edited(pageLayout, preparedForm, typed, List.of(), model);
        } catch (StaleForm stale) {
            answer(request, HttpStatus.CONFLICT);
            return merged(pageLayout, stale.merge(), model);
        } catch (FormInvalid invalid) {
            answer(request, HttpStatus.UNPROCESSABLE_CONTENT);
            return edited(pageLayout, preparedForm, typed, invalid.fieldErrors(), model);
        } catch (ProblemException refused) {
            if (!BESIDE.contains(refused.status())) {
                throw refused;
            }
            if (refused.status() == HttpStatus.CONFLICT) {
                AfterRequest.rememberRejection(refused);
            }
            answer(request, refused.status());
            keep(preparedForm, typed);
            model.addAttribute("refused", refused);
            return edited(pageLayout, preparedForm, typed, List.of(), model);
        }
    }

    /**
     * Handles the pressed button. The input is stored as a draft until it is accepted, so that the user can leave and return
     * even after a rejection. The draft is deleted in the command's transaction.
     */
    private String handleButton(
            PageLayout pageLayout,
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            ObjectNode data,
            @Nullable String question,
            Function<ObjectNode, String> act,
            Model model) {
        String action = typed.getFirst(HtmlFormDecoder.ACTION);
        if ("discard".equals(action)) {
            drafts.drop(preparedForm);
            return again(pageLayout);
        }
        Idempotency.prepare(() -> drafts.save(preparedForm, data));
        if ("draft".equals(action)) {
            return again(pageLayout);
        }
        List<PageLayout.Warning> expected = pageLayout.warnings().apply(data);
        // The ordinary submit button does not confirm warnings.
        List<String> confirmed = "anyway".equals(action) ? typed.getOrDefault(WARNED, List.of()) : List.of();
        BooleanSupplier asks =
                () -> Stream.concat(expected.stream(), doubts()).anyMatch(it -> !confirmed.contains(it.text()));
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
            return edited(pageLayout, preparedForm, typed, List.of(), model);
        }
        if (question == null) {
            return next;
        }
        model.addAttribute("confirmedAnswers", browser.values(preparedForm, data, pageLayout.initiative()));
        return new Confirmation(question, pageLayout.about(), pageLayout.path(), pageLayout.path(), typed).show(model);
    }

    /** Returns the plausibility warnings that the command raised. */
    private static Stream<PageLayout.Warning> doubts() {
        return PlausibilityWarnings.raised().stream().map(it -> new PageLayout.Warning(it.text(), null, null));
    }

    /** The user now sees the other change, so the form and its draft move to the current version. */
    private String merged(PageLayout pageLayout, StaleForm.Merge merge, Model model) {
        PreparedForm current = merge.current();
        FormVersion version = version(current);
        Idempotency.prepare(() -> drafts.save(current, merge.data(), version));
        model.addAttribute(VERSION, version);
        model.addAttribute(
                "conflict", browser.conflict(merge, pageLayout.initiative(), LocaleContextHolder.getLocale()));
        return show(pageLayout, current, merge.data(), drafts.find(current), List.of(), model);
    }

    private String again(PageLayout pageLayout) {
        String query = opened();
        return "redirect:" + pageLayout.path()
                + (query.isEmpty() || pageLayout.path().contains("?") ? "" : "?" + query);
    }

    private String opened() {
        String sent = servletRequest.getParameter(OPENED);
        String query = sent == null ? servletRequest.getQueryString() : sent;
        return query != null && QUERY.matcher(query).matches() ? query : "";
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

    private static void answer(NativeWebRequest request, HttpStatus status) {
        Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class))
                .setStatus(status.value());
    }

    private String edited(
            PageLayout pageLayout,
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            List<FieldError> errors,
            Model model) {
        ObjectNode data = HtmlFormDecoder.edit(preparedForm.schema(), typed, preparedForm.initial());
        ObjectNode shown = FormDataValidator.overlay(preparedForm.schema(), data, preparedForm.initial());
        return show(pageLayout, preparedForm, shown, drafts.find(preparedForm), errors, model);
    }

    private String show(
            PageLayout pageLayout,
            PreparedForm preparedForm,
            ObjectNode data,
            Optional<StartDrafts.Draft> kept,
            List<FieldError> errors,
            Model model) {
        model.addAttribute("around", pageLayout);
        // Warnings are not shown if the command was rejected anyway.
        model.addAttribute(
                "warnings",
                model.containsAttribute("refused")
                        ? List.of()
                        : Stream.concat(pageLayout.warnings().apply(data).stream(), doubts())
                                .filter(it -> it.beside(errors))
                                .toList());
        model.addAttribute("mends", !errors.isEmpty());
        model.addAttribute("topic", preparedForm.topic().toString());
        model.addAttribute("opened", opened());
        model.addAttribute("kept", kept.map(StartDrafts.Draft::savedAt).orElse(null));
        model.addAttribute(
                "form",
                browser.view(preparedForm, data, errors, pageLayout.initiative(), LocaleContextHolder.getLocale()));
        return PAGE;
    }
}

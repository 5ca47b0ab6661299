package org.hito.workflow.task.command;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.hito.command.CommandDefinition;
import org.hito.command.CommandHandler;
import org.hito.command.Confirmation;
import org.hito.command.Edit;
import org.hito.command.FormDataRequest;
import org.hito.command.Route;
import org.hito.command.Target;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ResponseEntity;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Serves the API route and the form page of one form command. */
@TodayOnly
record FormCommandHandler<S, R>(
        CommandDefinition<S, R> definition, FormCommands forms, CommandFormPage pages, MessageSource messages)
        implements CommandHandler {

    /** One request for the form page. */
    private record Visit<S>(Target target, S subject, TaskForms.PreparedForm form, CommandFormLayout layout) {}

    ResponseEntity<Object> api(HttpServletRequest request, @RequestBody FormDataRequest sent) {
        Target target = definition.api().target(request);
        return forms.respond(definition, target, sent);
    }

    String show(HttpServletRequest request, Model model) {
        Visit<S> visit = visit(request, model, true);
        TaskForms.PreparedForm form =
                FormCommands.command(definition).preselect(visit.form, visit.subject, visit.target);
        return pages.open(visit.layout, form, model);
    }

    String submit(HttpServletRequest request, NativeWebRequest upload, Model model, RedirectAttributes flash) {
        Visit<S> visit = visit(request, model, false);
        String question = Confirmation.pending(definition.type(), visit.target.parameters())
                .orElse(null);
        if (question != null) {
            model.addAttribute("consequences", definition.command().consequences(visit.subject, visit.target));
        }
        return pages.submit(
                visit.layout,
                visit.form,
                upload,
                model,
                question,
                data -> forms.submit(
                                definition,
                                visit.target,
                                new FormDataRequest(data, null),
                                (subject, result) -> definition.redirect(subject, result, visit.target))
                        .send(flash));
    }

    /** Redraws the fields after an answer that other fields depend on. */
    String fields(HttpServletRequest request, Model model) {
        Visit<S> visit = visit(request, model, false);
        return pages.refreshFields(visit.layout, visit.form, visit.target.parameters(), model);
    }

    private Visit<S> visit(HttpServletRequest request, Model model, boolean toFillIn) {
        Route route = Objects.requireNonNull(definition.page());
        Target target = route.target(request);
        S subject = definition.subjects().find(target);
        TaskForms.PreparedForm form = forms.permittedForm(definition, subject, target, toFillIn);
        if (definition.command() instanceof Edit) {
            CommandFormPage.markAsEdit(form, model);
        }
        CommandForm page = FormCommands.page(definition);
        String title = definition.subjects().title(subject);
        String backLabel = page.backLabel().isEmpty()
                ? Objects.requireNonNullElse(title, "")
                : messages.getMessage(page.backLabel(), null, LocaleContextHolder.getLocale());
        CommandFormLayout standard = new CommandFormLayout(
                page.title(),
                page.lead().isEmpty() ? null : page.lead(),
                page.button().isEmpty() ? page.title() + ".do" : page.button(),
                title,
                target.expand(route.path()),
                page.branching(),
                new CommandFormLayout.Crumb(definition.back(subject, target).path(), backLabel),
                definition.subjects().initiative(subject));
        return new Visit<>(
                target, subject, form, FormCommands.command(definition).layout(standard, subject, model));
    }
}

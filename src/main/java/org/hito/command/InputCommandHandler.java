package org.hito.command;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Objects;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Serves the API route and the page route of one button command or input command. */
record InputCommandHandler<S, R>(
        CommandDefinition<S, R> definition, Commands commands, InputReader inputs, MessageSource messages)
        implements CommandHandler {

    ResponseEntity<Object> api(HttpServletRequest request) throws IOException, ServletException {
        Target target = definition.api().target(request);
        Object input = inputs.fromBody(definition, request);
        R result = commands.execute(
                definition, target, subject -> definition.announce(commands.effect(definition, subject, input)));
        return commands.response(definition, result, target);
    }

    String page(HttpServletRequest request, RedirectAttributes flash) {
        Target target = Objects.requireNonNull(definition.page()).target(request);
        if (definition.command() instanceof InputCommand<?, ?, ?> command) {
            command.saveDraft(target);
        }
        try {
            Redirect next = commands.execute(definition, target, subject -> {
                R result = commands.effect(definition, subject, inputs.fromPage(definition, target, request));
                UnconfirmedWarnings.ask(definition, subject, target);
                return definition.redirect(subject, result, target);
            });
            return next.send(flash);
        } catch (FormInvalid invalid) {
            if (definition.route().errors() == CommandRoute.Errors.NONE) {
                throw invalid;
            }
            return backWith(invalid.errors().get(0).message(), target).send(flash);
        } catch (BadInput | StateConflict | InvalidData rejected) {
            if (definition.route().errors() != CommandRoute.Errors.ALL) {
                throw rejected;
            }
            AfterRequest.rememberRejection(rejected);
            String text = messages.getMessage(rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale());
            return backWith(text, target).send(flash);
        }
    }

    private Redirect backWith(String error, Target target) {
        return definition.back(definition.subjects().find(target), target).notice(error, "bad");
    }
}

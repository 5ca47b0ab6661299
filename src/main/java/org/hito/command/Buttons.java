package org.hito.command;

import java.util.Map;
import java.util.Optional;
import org.hito.platform.AsOfTime;
import org.hito.platform.Permission;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets a template say why a command cannot run now, in place of its button. See the fragment {@code parts :: obstacle}. */
@Component
public class Buttons {

    private final Commands commands;
    private final MessageSource messages;

    Buttons(Commands commands, MessageSource messages) {
        this.commands = commands;
        this.messages = messages;
    }

    /**
     * Null unless the record's state prevents the command. Somebody who may never run it needs no explanation.
     *
     * @param command the name in its {@link CommandRoute}
     * @param variables of its path
     */
    public @Nullable String obstacle(String command, Map<String, Object> variables) {
        return reason(denial(command, variables));
    }

    /** The same for the rows of a list, where loading each command's subject would cost too much. */
    public @Nullable String obstacle(Permission permission) {
        return reason(permission.denial());
    }

    private @Nullable String reason(Optional<ProblemException> denial) {
        return denial.filter(StateConflict.class::isInstance)
                .map(it -> messages.getMessage(it.messageKey(), it.args(), LocaleContextHolder.getLocale()))
                .orElse(null);
    }

    /** For a command that has no entry in its subject's {@code may} list. */
    public boolean offered(String command, Map<String, Object> variables) {
        return AsOfTime.read() == null && denial(command, variables).isEmpty();
    }

    private Optional<ProblemException> denial(String command, Map<String, Object> variables) {
        Target target = Target.NONE;
        for (Map.Entry<String, Object> variable : variables.entrySet()) {
            target = target.with(variable.getKey(), variable.getValue());
        }
        CommandDefinition<?, ?> definition = commands.all().stream()
                .filter(it -> it.route().name().equals(command))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No command is named " + command));
        return denial(definition, target);
    }

    private static <S> Optional<ProblemException> denial(CommandDefinition<S, ?> definition, Target target) {
        if (AsOfTime.read() != null) {
            return Optional.empty();
        }
        S subject = definition.subjects().find(target);
        return definition
                .command()
                .permission(subject)
                .denial()
                .or(() -> definition.command().precondition(subject).denial());
    }
}

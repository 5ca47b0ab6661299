package org.hito.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Runs an ordinary command for each selected row of a list. Each row has its own transaction, permission check and audit entry. */
@Component
public class BulkCommands {

    private final Commands commands;
    private final MessageSource messages;

    BulkCommands(Commands commands, MessageSource messages) {
        this.commands = commands;
        this.messages = messages;
    }

    /**
     * A row that is rejected does not stop the others. The flash message says how many were rejected, and why the first one
     * was.
     *
     * @throws ProblemException that of the first row, if all were rejected
     */
    public <S, R> Redirect run(Class<? extends ButtonCommand<S, R>> type, Selection selection) {
        Redirect back = new Redirect(selection.backPath(), Map.of());
        List<String> ids = selection.ids();
        if (ids.isEmpty()) {
            return back.notice("list.bulk.none", "warm");
        }
        List<ProblemException> rejected = new ArrayList<>();
        for (String id : ids) {
            try {
                commands.run(type, Target.NONE.with("id", id));
            } catch (ProblemException problem) {
                rejected.add(problem);
            }
        }
        if (rejected.isEmpty()) {
            return back.notice(message("list.bulk.done", ids.size()), "good");
        }
        ProblemException first = rejected.get(0);
        if (rejected.size() == ids.size()) {
            throw first;
        }
        String reason = message(first.messageKey(), first.args());
        return back.notice(message("list.bulk.partly", ids.size() - rejected.size(), ids.size(), reason), "warm");
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}

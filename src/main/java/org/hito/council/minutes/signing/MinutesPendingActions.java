package org.hito.council.minutes.signing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.command.Commands;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Lists the minutes that the current user has to approve or sign, as pending actions. */
@Component
class MinutesPendingActions implements PendingActions {

    private final MinutesTable table;
    private final MinutesContext.Loader contexts;
    private final Commands commands;

    MinutesPendingActions(MinutesTable table, MinutesContext.Loader contexts, Commands commands) {
        this.table = table;
        this.contexts = contexts;
        this.commands = commands;
    }

    @Override
    public List<PendingAction> mine() {
        return table.unsigned().stream()
                .flatMap(minutes -> awaited(contexts.of(minutes)).stream().map(act -> line(minutes, act)))
                .toList();
    }

    private Optional<String> awaited(MinutesContext context) {
        if (commands.permits(ApproveMinutes.class, context)) {
            return Optional.of("approve");
        }
        return commands.permits(SignMinutes.class, context) ? Optional.of("sign") : Optional.empty();
    }

    private static PendingAction line(Minutes minutes, String act) {
        return new PendingAction(
                "council.minutes.awaited." + act,
                Map.of(
                        "number",
                        String.valueOf(minutes.number()),
                        "body",
                        minutes.spanish().body()),
                "/minutes/" + minutes.id() + (act.equals("sign") ? "#sign" : ""));
    }
}

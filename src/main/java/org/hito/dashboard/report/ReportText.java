package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Objects;
import org.hito.dashboard.status.Level;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.Phase;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Labels and formats the report in the reader's language. */
@Component
class ReportText {

    private final MessageSource messages;
    private final Moments moments;
    private final Amounts amounts;

    ReportText(MessageSource messages, Moments moments, Amounts amounts) {
        this.messages = messages;
        this.moments = moments;
        this.amounts = amounts;
    }

    String get(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    /** A column is either a short name or a whole message key. */
    String heading(String column) {
        return get(column.contains(".") ? column : "report.column." + column);
    }

    String format(@Nullable Object value) {
        if (value instanceof LocalDate day) {
            return moments.day(day).replace(' ', '\u00a0');
        }
        if (value instanceof Level level) {
            return get("health.level." + level);
        }
        return value instanceof BigDecimal amount ? amounts.of(amount) : Objects.toString(value, "");
    }

    String phase(Phase phase) {
        return phase.numeral() + ". " + get("Phase." + phase);
    }

    /** The running phase, or else the initiative's state. */
    String stage(InitiativeList.Row initiative) {
        String state = initiative.heldUntil() == null
                ? get("status." + initiative.status())
                : get("portfolio.held-until", format(initiative.heldUntil()));
        if (initiative.phase() == null) {
            return state;
        }
        return phase(initiative.phase()) + (initiative.status().atWork() ? "" : " · " + state);
    }
}

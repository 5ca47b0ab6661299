package org.hito.operation.year;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.TitleTemplates;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Writes the summary of about ten lines that a council reads first about an annual plan or report. It is stored in the
 * submitter's language and does not change.
 */
@Component
class YearSubmissionTexts implements TitleTemplates {

    private static final int ACTIONS = 8;

    private final MessageSource messages;

    YearSubmissionTexts(MessageSource messages) {
        this.messages = messages;
    }

    String title(YearDocument.Kind kind, String initiative, int year) {
        return beginning(kind, LocaleContextHolder.getLocale()) + initiative + ", " + year;
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                messages,
                language,
                "operation.item.goal",
                "operation.item.more",
                "operation.item.done",
                "operation.item.outcomes",
                WaivedStepsNote.LINE);
    }

    @Override
    public List<String> prefixes(Locale language) {
        return Stream.of(YearDocument.Kind.values())
                .map(kind -> beginning(kind, language))
                .toList();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return Stream.of(YearDocument.Kind.values())
                .map(kind -> paper(kind, "{0}", language))
                .toList();
    }

    private String beginning(YearDocument.Kind kind, Locale language) {
        return messages.getMessage("operation.item.title." + kind, null, language) + " ";
    }

    String paper(YearDocument.Kind kind, int year) {
        return paper(kind, String.valueOf(year), LocaleContextHolder.getLocale());
    }

    private String paper(YearDocument.Kind kind, String year, Locale language) {
        return messages.getMessage("operation.item.paper." + kind, new Object[] {year}, language);
    }

    String plan(YearView year) {
        List<String> lines = new ArrayList<>();
        lines.add(say("operation.item.goal", String.valueOf(year.goal())));
        year.actions().stream()
                .limit(ACTIONS)
                .map(it -> "• " + say("operation.item.action", it.name(), it.owner()))
                .forEach(lines::add);
        if (year.actions().size() > ACTIONS) {
            lines.add(say("operation.item.more", year.actions().size() - ACTIONS));
        }
        return String.join("\n", lines);
    }

    /** Ends with the consequence of each of the council's four outcomes, because they have special meanings for a report. */
    String report(YearView year) {
        return String.join(
                "\n",
                String.valueOf(year.summary()),
                say("operation.item.done", year.done(), year.actions().size()),
                say("operation.item.outcomes"));
    }

    String say(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}

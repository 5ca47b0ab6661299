package org.hito.council.minutes.approval;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.council.item.TitleTemplates;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Supplies the title and text of the agenda item that asks a council to approve minutes. They are stored in Spanish and
 * shown in the reader's language.
 */
@Component
class MinutesApprovalTexts implements TitleTemplates {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    private final MessageSource texts;

    MinutesApprovalTexts(MessageSource texts) {
        this.texts = texts;
    }

    String title(int number) {
        return title(number, OF_RECORD);
    }

    String title(int number, Locale language) {
        return message("title", language) + " " + number;
    }

    String text() {
        return message("text", OF_RECORD);
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(message("title", language) + " ", message("text", language));
    }

    /** The title of minutes when they are a document of an agenda item. */
    @Override
    public List<String> nameTemplates(Locale language) {
        return List.of(
                Objects.requireNonNull(texts.getMessage("council.minutes.title", new Object[] {"{0}"}, language)));
    }

    private String message(String key, Locale language) {
        return Objects.requireNonNull(texts.getMessage("council.approval." + key, null, language));
    }
}

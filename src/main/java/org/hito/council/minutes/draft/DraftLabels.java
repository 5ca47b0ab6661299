package org.hito.council.minutes.draft;

import java.util.Locale;
import org.springframework.context.MessageSource;

/** Supplies, in one language, the headings for the text that the chair and secretary add to draft minutes. */
record DraftLabels(MessageSource texts, Locale language) {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    String message(String key, Object... args) {
        return texts.getMessage("council.draft." + key, args, language);
    }

    String heading(int number, String title) {
        return texts.getMessage("council.minutes.point", new Object[] {Integer.toString(number), title}, language);
    }

    /** Returns the title of other business. The default title is translated; a custom one is left as typed. */
    String otherBusinessTitle(String title) {
        return title.equals(texts.getMessage("council.draft.beside", null, OF_RECORD)) ? message("beside") : title;
    }
}

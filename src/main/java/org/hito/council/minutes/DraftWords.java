package org.hito.council.minutes;

import java.util.Locale;
import org.springframework.context.MessageSource;

/** The headings and labels around the editors' text in minutes, in one language. */
record DraftWords(MessageSource texts, Locale language) {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    String say(String key, Object... args) {
        return texts.getMessage("council.draft." + key, args, language);
    }

    String heading(int number, String title) {
        return texts.getMessage("council.minutes.point", new Object[] {Integer.toString(number), title}, language);
    }

    /** Returns the title of other business. The default title is translated; a custom one is left as typed. */
    String beside(String title) {
        return title.equals(texts.getMessage("council.draft.beside", null, OF_RECORD)) ? say("beside") : title;
    }
}

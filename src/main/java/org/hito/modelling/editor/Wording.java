package org.hito.modelling.editor;

import java.util.Locale;

/** A text in both languages. The English one may be empty. */
record Wording(String spanish, String english) {

    static final Wording YES = new Wording("Sí", "Yes");
    static final Wording NO = new Wording("No", "No");

    static Wording same(String text) {
        return new Wording(text, text);
    }

    String in(Locale locale) {
        return locale.getLanguage().equals("en") && !english.isEmpty() ? english : spanish;
    }
}

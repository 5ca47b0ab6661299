package org.hito.notification;

import java.util.Locale;
import java.util.Map;

/** One person's notification preferences: the language, and the frequency of each kind. */
record NotificationPreference(Locale language, Map<String, Frequency> chosen) {

    static final Locale SPANISH = Locale.forLanguageTag("es");

    /** The defaults. */
    static final NotificationPreference NONE = new NotificationPreference(SPANISH, Map.of());

    public Frequency of(String kind) {
        return chosen.getOrDefault(kind, kind.equals(OverdueNotification.NAME) ? Frequency.DAILY : Frequency.AT_ONCE);
    }
}

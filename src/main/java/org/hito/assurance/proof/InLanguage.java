package org.hito.assurance.proof;

import java.util.Locale;
import java.util.function.Supplier;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;

/** Runs code with a locale other than the current user's. */
final class InLanguage {

    private InLanguage() {}

    static <T> T of(Locale language, Supplier<T> supplier) {
        LocaleContext before = LocaleContextHolder.getLocaleContext();
        LocaleContextHolder.setLocale(language);
        try {
            return supplier.get();
        } finally {
            LocaleContextHolder.setLocaleContext(before);
        }
    }
}

package org.hito.council.session.agenda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Locale;
import org.hito.identity.AccountMail;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.support.ResourceBundleMessageSource;

/** Checks that a record does not claim that mails were sent when none were. */
class ConveningTextTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void proposesNoMailButTranslatesAStoredNoticeThatNamesIt(boolean leaves) {
        SessionTexts words = words(leaves);

        assertThat(words.notice(words.notice(), Locale.ENGLISH)).startsWith("By notification in Hito");
        String stored = "Por correo electrónico a cada miembro, con el orden del día, y en la página de la sesión.";
        assertThat(words.notice(stored, Locale.ENGLISH)).startsWith("By email");
    }

    private static SessionTexts words(boolean leaves) {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasename("i18n/council");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        AccountMail mail = mock(AccountMail.class);
        when(mail.enabled()).thenReturn(leaves);
        @SuppressWarnings("unchecked")
        ObjectProvider<AccountMail> provider = mock(ObjectProvider.class);
        when(provider.getObject()).thenReturn(mail);
        return new SessionTexts(texts, provider);
    }
}

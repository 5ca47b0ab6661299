package org.hito.platform.rejection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.hito.platform.rejection.UnsentFormPage.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;

class UnsentFormTest {

    private static final UUID AUTHOR = new UUID(0, 1);

    @Test
    void keepsEveryFieldButTheTokenAndShowsOnlyWhatWasTyped() {
        MockHttpServletRequest request = comment("http://localhost/tasks/1");
        request.addParameter("secretary", "marta");
        request.addParameter("kind", "STRATEGIC_MATTER");
        request.addParameter("back", "/tasks/1");

        UnsentForm form = UnsentForm.of(request).orElseThrow();

        assertThat(form.texts()).containsExactly("Falta el acta", "marta");
        assertThat(form.input()).containsOnlyKeys("_author", "text", "secretary", "kind", "back");
        assertThat(form.target()).isEqualTo("/comments");
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "current", "token", "clientSecret", "_secret"})
    void aFormWithASecretIsNeverShownAgain(String field) {
        MockHttpServletRequest request = comment("http://localhost/me");
        request.addParameter(field, "");

        assertThat(UnsentForm.of(request)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://example.org/", "http://localhost.example.org/"})
    void anotherSiteGetsNoFormToConfirm(String referrer) {
        assertThat(UnsentForm.of(comment(referrer))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "not-signed-in,401,,SIGNED_OUT,true",
        "csrf,403,,SIGNED_OUT,true",
        "csrf,403,1,SIGNED_IN_AGAIN,true",
        "csrf,403,2,OTHER_ACCOUNT,false",
        "busy,503,1,TEMPORARY,true",
        "not-found,404,1,REFUSED,false"
    })
    void onlyItsAuthorGetsTheText(String problem, int status, Integer reader, Reason reason, boolean sendsAgain) {
        UnsentForm form = UnsentForm.of(comment("http://localhost/")).orElseThrow();

        UnsentFormPage page =
                UnsentFormPage.of(form, Problem.of(problem, status), reader == null ? null : new UUID(0, reader));

        assertThat(page).isEqualTo(new UnsentFormPage(reason, reason == Reason.OTHER_ACCOUNT ? null : form));
        assertThat(page.canBeSentAgain()).isEqualTo(sendsAgain);
    }

    private static MockHttpServletRequest comment(String referrer) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/comments");
        request.addHeader("Referer", referrer);
        request.addParameter("_csrf", "old");
        request.addParameter(UnsentForm.AUTHOR, AUTHOR.toString());
        request.addParameter("text", "Falta el acta");
        return request;
    }
}

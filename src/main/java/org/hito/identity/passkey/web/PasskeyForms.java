package org.hito.identity.passkey.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Optional;
import org.hito.identity.PersonView;
import org.hito.identity.passkey.PasskeyOrigin;
import org.hito.identity.passkey.Passkeys;
import org.hito.identity.passkey.WebAuthnCeremony;
import org.hito.platform.problem.BadInput;
import org.springframework.security.web.webauthn.api.AuthenticatorAssertionResponse;
import org.springframework.security.web.webauthn.api.AuthenticatorAttestationResponse;
import org.springframework.security.web.webauthn.api.PublicKeyCredential;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialCreationOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRequestOptions;
import org.springframework.security.web.webauthn.api.UserVerificationRequirement;
import org.springframework.security.web.webauthn.jackson.WebauthnJacksonModule;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Prepares and reads WebAuthn forms. The challenge goes into the page and the session, and is valid for one response. */
@Component
class PasskeyForms {

    /** Why a passkey is asked for. */
    enum Purpose {
        /** The password came first, so a touch is enough. */
        SIGN_IN(UserVerificationRequirement.PREFERRED),
        /** The passkey stands alone, as in signing minutes, so it needs its PIN or fingerprint. */
        IDENTITY_CHECK(UserVerificationRequirement.REQUIRED);

        @SuppressWarnings("ImmutableEnumChecker") // It is immutable, and only lacks the annotation.
        private final UserVerificationRequirement verification;

        Purpose(UserVerificationRequirement verification) {
            this.verification = verification;
        }
    }

    private static final String ASKED = "hito.passkey";
    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new WebauthnJacksonModule()).build();

    private final WebAuthnCeremony webAuthnCeremony;
    private final Passkeys passkeys;

    PasskeyForms(WebAuthnCeremony webAuthnCeremony, Passkeys passkeys) {
        this.webAuthnCeremony = webAuthnCeremony;
        this.passkeys = passkeys;
    }

    /** Adds the options for creating a passkey to the page. */
    ModelAndView withCreationOptions(ModelAndView page, PersonView person, HttpServletRequest request) {
        return withOptions(page, webAuthnCeremony.creationOptions(person, site(request)), request);
    }

    /** Adds the options for authenticating with a passkey to the page. */
    ModelAndView withRequestOptions(ModelAndView page, PersonView person, Purpose purpose, HttpServletRequest request) {
        return withOptions(page, webAuthnCeremony.requestOptions(person, site(request), purpose.verification), request);
    }

    /** Registers the passkey. Returns whether the response was valid. */
    boolean register(PersonView person, String credential, String label, HttpServletRequest request) {
        return pendingOptions(request, PublicKeyCredentialCreationOptions.class)
                .map(it -> passkeys.add(
                        person,
                        it,
                        read(credential, new TypeReference<PublicKeyCredential<AuthenticatorAttestationResponse>>() {}),
                        label,
                        site(request)))
                .orElse(false);
    }

    /** Whether the response proves a passkey of that person. */
    boolean verify(PersonView person, String credential, Purpose purpose, HttpServletRequest request) {
        return pendingOptions(request, PublicKeyCredentialRequestOptions.class)
                .filter(it -> purpose.verification.equals(it.getUserVerification()))
                .map(it -> passkeys.verify(
                        person,
                        it,
                        read(credential, new TypeReference<PublicKeyCredential<AuthenticatorAssertionResponse>>() {}),
                        site(request)))
                .orElse(false);
    }

    private static ModelAndView withOptions(ModelAndView page, Object options, HttpServletRequest request) {
        request.getSession().setAttribute(ASKED, options);
        return page.addObject("options", JSON.writeValueAsString(options));
    }

    private static <T> Optional<T> pendingOptions(HttpServletRequest request, Class<T> kind) {
        HttpSession session = request.getSession(false);
        if (session == null) {
            return Optional.empty();
        }
        Object storedOptions = session.getAttribute(ASKED);
        session.removeAttribute(ASKED);
        return kind.isInstance(storedOptions) ? Optional.of(kind.cast(storedOptions)) : Optional.empty();
    }

    private static <T> T read(String credential, TypeReference<T> type) {
        try {
            return JSON.readValue(credential, type);
        } catch (JacksonException | IllegalArgumentException unreadable) {
            throw new BadInput("problem.passkey-unreadable");
        }
    }

    private static PasskeyOrigin site(HttpServletRequest request) {
        String scheme = request.getScheme();
        int port = request.getServerPort();
        boolean usual = port == (scheme.equals("https") ? 443 : 80);
        String host = request.getServerName();
        return new PasskeyOrigin(host, scheme + "://" + host + (usual ? "" : ":" + port));
    }
}

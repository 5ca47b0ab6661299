package org.hito.identity.passkey;

import com.webauthn4j.util.exception.WebAuthnException;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.identity.PersonView;
import org.hito.identity.web.PersonAuthentication;
import org.hito.platform.CommunityProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.web.webauthn.api.AuthenticatorAssertionResponse;
import org.springframework.security.web.webauthn.api.AuthenticatorAttestationResponse;
import org.springframework.security.web.webauthn.api.AuthenticatorSelectionCriteria;
import org.springframework.security.web.webauthn.api.PublicKeyCredential;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialCreationOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRequestOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRpEntity;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialUserEntity;
import org.springframework.security.web.webauthn.api.ResidentKeyRequirement;
import org.springframework.security.web.webauthn.api.UserVerificationRequirement;
import org.springframework.security.web.webauthn.management.ImmutablePublicKeyCredentialCreationOptionsRequest;
import org.springframework.security.web.webauthn.management.ImmutablePublicKeyCredentialRequestOptionsRequest;
import org.springframework.security.web.webauthn.management.ImmutableRelyingPartyRegistrationRequest;
import org.springframework.security.web.webauthn.management.RelyingPartyAuthenticationRequest;
import org.springframework.security.web.webauthn.management.RelyingPartyPublicKey;
import org.springframework.security.web.webauthn.management.Webauthn4JRelyingPartyOperations;
import org.springframework.stereotype.Component;

/** Runs the WebAuthn ceremonies that register a passkey and authenticate with one. */
@Component
public class Ceremony {

    private static final Logger LOG = LoggerFactory.getLogger(Ceremony.class);

    private final PasskeyOwners owners;
    private final PasskeyTable table;
    private final CommunityProfile community;

    Ceremony(PasskeyOwners owners, PasskeyTable table, CommunityProfile community) {
        this.owners = owners;
        this.table = table;
        this.community = community;
    }

    public PublicKeyCredentialCreationOptions toMake(PersonView person, Site site) {
        return at(site).createPublicKeyCredentialCreationOptions(
                        new ImmutablePublicKeyCredentialCreationOptionsRequest(PersonAuthentication.now(person, null)));
    }

    public PublicKeyCredentialRequestOptions toShow(PersonView person, Site site) {
        return at(site).createCredentialRequestOptions(
                        new ImmutablePublicKeyCredentialRequestOptionsRequest(PersonAuthentication.now(person, null)));
    }

    /** Registers the passkey. Returns false if the response is rejected. */
    boolean made(
            PublicKeyCredentialCreationOptions asked,
            PublicKeyCredential<AuthenticatorAttestationResponse> answer,
            String label,
            Site site) {
        return Boolean.TRUE.equals(accepted(() -> {
            at(site).registerCredential(new ImmutableRelyingPartyRegistrationRequest(
                    asked, new RelyingPartyPublicKey(answer, label)));
            return true;
        }));
    }

    /** Whether the response proves a passkey of that person. */
    boolean shown(
            PublicKeyCredentialRequestOptions asked,
            PublicKeyCredential<AuthenticatorAssertionResponse> answer,
            UUID person,
            Site site) {
        PublicKeyCredentialUserEntity owner =
                accepted(() -> at(site).authenticate(new RelyingPartyAuthenticationRequest(asked, answer)));
        return owner != null && PasskeyTable.person(owner.getId()).equals(person);
    }

    /** Returns null if the authenticator's response is invalid. */
    @SuppressWarnings("NullAway") // the supplier may return null
    private static <T> T accepted(Supplier<T> judged) {
        try {
            return judged.get();
        } catch (WebAuthnException | IllegalArgumentException refused) {
            LOG.info("A passkey was refused: {}", refused.getMessage());
            return null;
        }
    }

    private Webauthn4JRelyingPartyOperations at(Site site) {
        PublicKeyCredentialRpEntity us = PublicKeyCredentialRpEntity.builder()
                .id(site.host())
                .name(community.name())
                .build();
        Webauthn4JRelyingPartyOperations operations =
                new Webauthn4JRelyingPartyOperations(owners, table, us, Set.of(site.origin()));
        // Simple security keys cannot store user names, and are sufficient as a second factor.
        operations.setCustomizeCreationOptions(
                options -> options.authenticatorSelection(AuthenticatorSelectionCriteria.builder()
                        .residentKey(ResidentKeyRequirement.PREFERRED)
                        .userVerification(UserVerificationRequirement.PREFERRED)
                        .build()));
        return operations;
    }
}

package org.hito.identity.passkey;

import com.webauthn4j.util.exception.WebAuthnException;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.identity.PersonView;
import org.hito.identity.web.PersonAuthentication;
import org.hito.platform.community.CommunityProfile;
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
public class WebAuthnCeremony {

    private static final Logger LOG = LoggerFactory.getLogger(WebAuthnCeremony.class);

    private final PasskeyOwners owners;
    private final PasskeyTable table;
    private final CommunityProfile community;

    WebAuthnCeremony(PasskeyOwners owners, PasskeyTable table, CommunityProfile community) {
        this.owners = owners;
        this.table = table;
        this.community = community;
    }

    public PublicKeyCredentialCreationOptions creationOptions(PersonView person, PasskeyOrigin passkeyOrigin) {
        return operationsFor(passkeyOrigin)
                .createPublicKeyCredentialCreationOptions(new ImmutablePublicKeyCredentialCreationOptionsRequest(
                        PersonAuthentication.forRequest(person, null)));
    }

    /** @param verification whether the device must ask for its PIN or fingerprint. {@link #verify} enforces it */
    public PublicKeyCredentialRequestOptions requestOptions(
            PersonView person, PasskeyOrigin passkeyOrigin, UserVerificationRequirement verification) {
        Webauthn4JRelyingPartyOperations operations = operationsFor(passkeyOrigin);
        operations.setCustomizeRequestOptions(options -> options.userVerification(verification));
        return operations.createCredentialRequestOptions(
                new ImmutablePublicKeyCredentialRequestOptionsRequest(PersonAuthentication.forRequest(person, null)));
    }

    /** Registers the passkey. Returns false if the response is rejected. */
    boolean register(
            PublicKeyCredentialCreationOptions issuedOptions,
            PublicKeyCredential<AuthenticatorAttestationResponse> answer,
            String label,
            PasskeyOrigin passkeyOrigin) {
        return Boolean.TRUE.equals(nullIfRejected(() -> {
            operationsFor(passkeyOrigin)
                    .registerCredential(new ImmutableRelyingPartyRegistrationRequest(
                            issuedOptions, new RelyingPartyPublicKey(answer, label)));
            return true;
        }));
    }

    /** Whether the response proves a passkey of that person. */
    boolean verify(
            PublicKeyCredentialRequestOptions issuedOptions,
            PublicKeyCredential<AuthenticatorAssertionResponse> answer,
            UUID person,
            PasskeyOrigin passkeyOrigin) {
        PublicKeyCredentialUserEntity owner = nullIfRejected(() -> operationsFor(passkeyOrigin)
                .authenticate(new RelyingPartyAuthenticationRequest(issuedOptions, answer)));
        return owner != null && PasskeyTable.person(owner.getId()).equals(person);
    }

    /** Returns null if the authenticator's response is invalid. */
    @SuppressWarnings("NullAway") // the supplier may return null
    private static <T> T nullIfRejected(Supplier<T> judged) {
        try {
            return judged.get();
        } catch (WebAuthnException | IllegalArgumentException refused) {
            LOG.info("A passkey was refused: {}", refused.getMessage());
            return null;
        }
    }

    private Webauthn4JRelyingPartyOperations operationsFor(PasskeyOrigin passkeyOrigin) {
        PublicKeyCredentialRpEntity us = PublicKeyCredentialRpEntity.builder()
                .id(passkeyOrigin.host())
                .name(community.name())
                .build();
        Webauthn4JRelyingPartyOperations operations =
                new Webauthn4JRelyingPartyOperations(owners, table, us, Set.of(passkeyOrigin.origin()));
        // Simple security keys cannot store user names, and are sufficient as a second factor.
        operations.setCustomizeCreationOptions(
                options -> options.authenticatorSelection(AuthenticatorSelectionCriteria.builder()
                        .residentKey(ResidentKeyRequirement.PREFERRED)
                        .userVerification(UserVerificationRequirement.PREFERRED)
                        .build()));
        return operations;
    }
}

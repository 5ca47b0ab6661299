package org.hito.identity.passkey;

import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.webauthn.api.Bytes;
import org.springframework.security.web.webauthn.api.ImmutablePublicKeyCredentialUserEntity;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialUserEntity;
import org.springframework.security.web.webauthn.management.PublicKeyCredentialUserEntityRepository;
import org.springframework.stereotype.Component;

/** Presents Hito's users to Spring Security as WebAuthn user entities. */
@Component
class PasskeyOwners implements PublicKeyCredentialUserEntityRepository {

    private final People people;

    PasskeyOwners(People people) {
        this.people = people;
    }

    @Override
    public @Nullable PublicKeyCredentialUserEntity findById(Bytes handle) {
        return people.find(PasskeyTable.person(handle))
                .map(PasskeyOwners::entity)
                .orElse(null);
    }

    @Override
    public @Nullable PublicKeyCredentialUserEntity findByUsername(String username) {
        return people.findByUsername(username).map(PasskeyOwners::entity).orElse(null);
    }

    /** Unsupported: users are created in the people register. */
    @Override
    public void save(PublicKeyCredentialUserEntity person) {
        throw new UnsupportedOperationException("Nobody is registered by a passkey");
    }

    @Override
    public void delete(Bytes handle) {
        throw new UnsupportedOperationException("Nobody is forgotten by a passkey");
    }

    private static PublicKeyCredentialUserEntity entity(PersonView person) {
        return ImmutablePublicKeyCredentialUserEntity.builder()
                .id(PasskeyTable.handle(person.id()))
                .name(person.username())
                .displayName(person.displayName())
                .build();
    }
}

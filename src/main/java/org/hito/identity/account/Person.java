package org.hito.identity.account;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.relational.core.mapping.MappedCollection;
import org.springframework.data.relational.core.mapping.Table;

/** A user account. A person without a password cannot sign in by password. */
@Table("person")
public class Person {

    @Id
    final UUID id;

    final String username;
    String displayName;

    @Nullable
    String email;

    @Nullable
    String passwordHash;

    /** From when a password that was set through a mailed link proves the identity. Null for any other password. */
    @Nullable
    Instant passwordTrustedFrom;

    boolean enabled;

    /** For a firm user, the only firm whose data they see. */
    @Nullable
    UUID organisation;

    /** Whether this is the account of another system. */
    boolean service;

    final boolean demo;
    final Instant createdAt;

    @MappedCollection(idColumn = "person")
    Set<GivenRole> roles = new HashSet<>();

    @Version
    @Nullable
    Integer version;

    public Person(
            UUID id,
            String username,
            String displayName,
            @Nullable String email,
            @Nullable String passwordHash,
            boolean enabled,
            boolean demo,
            Instant createdAt,
            @Nullable Integer version) {
        this.id = id;
        this.username = username;
        this.displayName = displayName;
        this.email = email;
        this.passwordHash = passwordHash;
        this.enabled = enabled;
        this.demo = demo;
        this.createdAt = createdAt;
        this.version = version;
    }

    /** How long the password still does not prove the identity. Empty if it does. */
    Optional<Duration> passwordDelay(Instant now) {
        return Optional.ofNullable(passwordTrustedFrom).filter(now::isBefore).map(it -> Duration.between(now, it));
    }

    Set<Role> roles() {
        return roles.stream().map(GivenRole::role).collect(Collectors.toUnmodifiableSet());
    }

    public void grant(Role role) {
        roles.add(new GivenRole(role));
    }

    void revoke(Role role) {
        roles.remove(new GivenRole(role));
    }

    /** Rejects changes to an erased person, and changes to a service account by the commands for people. */
    Person requireEditable() {
        view().human().require();
        if (view().erased()) {
            throw new StateConflict("problem.person-erased");
        }
        return this;
    }

    public PersonView view() {
        return new PersonView(id, username, displayName, roles(), enabled, organisation, service);
    }

    @Table("person_role")
    record GivenRole(Role role) {}
}

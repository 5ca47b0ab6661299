package org.hito.identity.account;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.Role;

/** The account of another system. It has no password and acts only through its tokens. */
public record ServiceAccount(
        UUID id,
        String username,
        String name,
        Set<Role> roles,
        List<ServiceInitiatives.ServiceInitiative> initiatives,
        boolean enabled) {

    /** The other roles decide, sign or manage accounts, which only people may do. */
    public static final List<Role> ROLES = List.of(Role.PROFESSIONAL, Role.AUDITOR);

    public Set<UUID> initiativeIds() {
        return initiatives.stream()
                .map(ServiceInitiatives.ServiceInitiative::id)
                .collect(Collectors.toSet());
    }
}

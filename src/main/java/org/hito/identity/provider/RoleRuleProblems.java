package org.hito.identity.provider;

import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Finds misconfigurations in which the rules that map an identity provider's claims to roles cannot match, such as group
 * claims that the provider omits. The caller checks who may read them.
 */
@Component
public class RoleRuleProblems {

    private final RoleRules rules;
    private final IdentityProviders identityProviders;
    private final LinkedAccountTable accounts;

    RoleRuleProblems(RoleRules rules, IdentityProviders identityProviders, LinkedAccountTable accounts) {
        this.rules = rules;
        this.identityProviders = identityProviders;
        this.accounts = accounts;
    }

    /** @param people names of those whose latest sign-in came without their groups */
    public record GroupOverage(String provider, List<String> people) {}

    /** Names of the Entra providers whose mail address rules match nobody, because they accept more than one tenant. */
    public List<String> withoutSingleTenant() {
        return rules.withoutSingleTenant().stream().map(identityProviders::name).toList();
    }

    public List<GroupOverage> groupOverages() {
        return identityProviders.names().keySet().stream()
                .filter(rules::usesGroups)
                .map(it -> new GroupOverage(identityProviders.name(it), accounts.withGroupOverage(it)))
                .filter(it -> !it.people().isEmpty())
                .toList();
    }
}

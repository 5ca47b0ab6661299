package org.hito.identity.account;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;

/** The properties of a service account. In a change, a missing field keeps its value. */
public record ServiceAccountInput(
        @Schema(description = "Required for a new account", example = "Accounting") @Nullable
        String name,

        @Schema(description = "PROFESSIONAL, AUDITOR or none") @Nullable
        Set<Role> roles,

        @Schema(description = "Where an account with the role PROFESSIONAL may read and record") @Nullable
        Set<UUID> initiatives,

        @Schema(description = "Disabling an account revokes its tokens") @Nullable
        Boolean enabled) {}

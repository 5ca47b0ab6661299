package org.hito.creation.step.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.jspecify.annotations.Nullable;

/** The form that lists the beneficiary firms and further participants that join. */
record LinkBeneficiariesForm(
        List<Firm> beneficiaries,
        @Nullable List<Joined> actors,
        @Nullable BigDecimal firmGoal,
        @Nullable BigDecimal actorGoal,
        @Nullable String approach,
        @Nullable List<String> evidence) {

    record Firm(
            String name,
            @Nullable String municipality,
            @Nullable ChainLink chainLink,
            @Nullable FirmSize size,
            @Nullable String mode,
            @Nullable String need,
            @Nullable Boolean constituted,
            @Nullable Boolean otherInitiative,
            @Nullable String primaryIdentity) {}

    record Joined(
            String name,
            ActorKind kind,
            @Nullable LocalDate joinedOn,
            @Nullable String municipality,
            @Nullable String contribution) {}
}

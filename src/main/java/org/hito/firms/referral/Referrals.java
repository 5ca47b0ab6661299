package org.hito.firms.referral;

import java.util.List;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.register.Register;
import org.springframework.stereotype.Component;

/** Reads the referrals of needs. Anyone who may read a need may read its referrals. */
@Component
public class Referrals {

    private final Register<Referral> register;

    Referrals(Register<Referral> register) {
        this.register = register;
    }

    /** The newest first. */
    public List<Referral> of(List<Need> needs) {
        Object ids = needs.stream().map(Need::id).toArray(UUID[]::new);
        return needs.isEmpty()
                ? List.of()
                : register.store().where("it.need = ANY (?) ORDER BY it.referred_on DESC, it.id", ids);
    }
}

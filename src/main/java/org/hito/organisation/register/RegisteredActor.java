package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;

/**
 * An organisation with all that it has committed to.
 *
 * @param organisation its id in the register of the community
 * @param reasons codes of the rules that speak against it, or of what is missing
 */
public record RegisteredActor(
        ClusterActor actor, UUID organisation, List<Commitment> commitments, Standing standing, List<String> reasons) {

    public boolean takesPart() {
        return standing == Standing.PARTICIPANT || standing == Standing.TO_DECIDE;
    }
}

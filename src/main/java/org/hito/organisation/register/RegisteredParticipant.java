package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An organisation in an initiative's register, with its status and commitments.
 *
 * @param organisation its id in the community's directory
 * @param kind according to the initiative, or else the directory
 * @param reasons the codes of the rules that it fails, or of missing data
 */
public record RegisteredParticipant(
        ClusterParticipant actor,
        UUID organisation,
        @Nullable ActorKind kind,
        List<Commitment> commitments,
        Standing standing,
        List<String> reasons) {

    public boolean takesPart() {
        return standing == Standing.PARTICIPANT || standing == Standing.TO_DECIDE;
    }
}

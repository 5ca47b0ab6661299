package org.hito.council.decision;

import java.util.UUID;
import org.hito.council.body.Position;

/**
 * Statistics on how often a council member took part in the voting rounds to which they were called. Open, adjourned
 * and withdrawn rounds do not count. {@code called} is the sum of cast, represented, recused and missed.
 *
 * @param institution the seat's latest name
 * @param cast own ballots that counted, abstentions included
 * @param abstained how many of these were abstentions
 * @param represented ballots that a substitute cast for this person
 * @param recused rounds with a conflict of interest or on the member's own matter
 * @param missed rounds without a ballot
 * @param settled how many missed rounds closed early because no ballot could have changed the result
 */
public record VotingRecord(
        UUID person,
        UUID seat,
        Position position,
        String institution,
        boolean seated,
        int called,
        int cast,
        int abstained,
        int represented,
        int recused,
        int missed,
        int settled) {}

package org.hito.council.decision.web;

import java.util.UUID;
import org.hito.council.body.Position;

/**
 * A member's voting record. {@code called} is the sum of cast, represented, recused and missed.
 *
 * @param person user name
 * @param institution the seat's latest name
 * @param seated holds the seat today
 * @param cast own ballots that counted, abstentions included
 * @param abstained how many of these were abstentions
 * @param represented ballots that a substitute cast for this person
 * @param missed rounds without a ballot
 * @param settled how many missed rounds closed early because no ballot could have changed the result
 */
public record MemberView(
        String person,
        String name,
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

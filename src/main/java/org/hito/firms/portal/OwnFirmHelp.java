package org.hito.firms.portal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.receivable.ChargesOfFirm;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.community.CommunityProfile;
import org.springframework.stereotype.Component;

/** Tells the current user's firm what it owes, how to pay it and whom to ask. */
@Component
public class OwnFirmHelp {

    /** Both texts are empty until an administrator sets them. */
    public record FirmHelp(
            List<OrganisationProfileSource.Line> debts,
            String howToPay,
            String helpdesk,
            List<InitiativeDirector> directors) {}

    public record InitiativeDirector(String name, String initiative) {}

    private final OwnFirm firm;
    private final ChargesOfFirm charges;
    private final CommunityProfile community;
    private final Team team;
    private final People people;

    OwnFirmHelp(OwnFirm firm, ChargesOfFirm charges, CommunityProfile community, Team team, People people) {
        this.firm = firm;
        this.charges = charges;
        this.community = community;
        this.team = team;
        this.people = people;
    }

    /** @param initiatives those of {@link OwnFirm#initiatives} */
    public FirmHelp of(List<Initiative> initiatives) {
        return new FirmHelp(
                charges.debtsOfItself(firm.id()),
                community.decided(CommunityProfile.PAYMENT_INSTRUCTIONS).orElse(""),
                community.decided(CommunityProfile.FIRM_HELPDESK).orElse(""),
                initiatives.isEmpty() ? List.of() : directors(initiatives));
    }

    private List<InitiativeDirector> directors(List<Initiative> initiatives) {
        List<Team.Member> members =
                team.of(initiatives.stream().map(Initiative::id).toList());
        Map<UUID, PersonView> accounts =
                people.all(members.stream().map(Team.Member::person).toList());
        return initiatives.stream()
                .flatMap(initiative -> members.stream()
                        .filter(it -> it.role() == TeamRole.DIRECTOR
                                && it.initiative().equals(initiative.id()))
                        .flatMap(it -> Stream.ofNullable(accounts.get(it.person())))
                        .filter(PersonView::enabled)
                        .map(it -> new InitiativeDirector(it.displayName(), initiative.name())))
                .toList();
    }
}
